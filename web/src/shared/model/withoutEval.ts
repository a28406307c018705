import { config } from 'zod';

// Zod otherwise tries to compile each schema that is declared, which the page's content security policy forbids.
config({ jitless: true });
