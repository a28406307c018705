import { Client } from '@grpc/grpc-js';
import { instrument } from './instrument.ts';

instrument(Client.prototype);
