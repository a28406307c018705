import type { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import type { Logger } from 'pino';
import { formatMillis } from '#base/duration.ts';
import { textOfError } from '#base/errorText.ts';
import type { DeadLetters } from '../pipeline/deadLetters.ts';
import type { RecordPipeline } from '../pipeline/recordPipeline.ts';
import { Acknowledgements } from './acknowledgements.ts';
import type { BeatsOptions } from './beatsOptions.ts';
import type { BeatsStream } from './beatsStream.ts';
import type { BeatsStreams } from './beatsStreams.ts';
import type { RejectionLog } from '../rejectionLog.ts';
import { BoundedInflate } from './boundedInflate.ts';
import { type Frame, FrameParser, type LumberjackVersion } from './frames.ts';
import type { BeatsMetrics } from './metrics.ts';
import type { Peer, Progress } from './peer.ts';
import { BeatsProtocolError } from './protocolError.ts';
import { readEvent, readPairs } from './shippedLine.ts';
import { Window } from './window.ts';

/** Total bytes of incomplete events on all connections. */
export interface HeldBytes {
  bytes: number;
}

export interface BeatsConnectionModules {
  readonly pipeline: RecordPipeline;
  readonly deadLetters: DeadLetters;
  readonly streams: BeatsStreams;
  readonly metrics: BeatsMetrics;
  readonly logger: Logger;
  readonly rejections: RejectionLog;
  readonly held: HeldBytes;
  /** All connections from the same address, including this one. */
  readonly peer: Peer;
  readonly onClosed: () => void;
}

/** Maximum number of windows per connection that wait for the store. Above it, reading pauses. */
const MAX_WAITING_WINDOWS = 64;
const LEAVE_MS = 1000;
/** Connections with an incomplete event up to this size are never closed because of the total limit. */
const SHORT_EVENT = 1024 * 1024;
/** A connection counts as new for this long. During that time, its sender may still open more connections. */
const YOUNG_MS = 1000;

/**
 * The connection of a sender:
 *
 *   bytes → frames (frames.ts, boundedInflate.ts) → events (shippedLine.ts) → streams (beatsStream.ts) → pipeline
 *   complete and stored window → acknowledgement
 *
 * Reading pauses while the pipeline is full, so that TCP slows the sender down. Meanwhile, it gets keep-alives. A protocol error
 * only closes this connection, and the sender repeats events without acknowledgement.
 */
export class BeatsConnection implements Progress {
  /** Address and port of the sender. */
  readonly name: string;
  windows = 0;
  rests = 0;
  readonly #address: string;
  readonly #socket: Socket;
  readonly #options: BeatsOptions;
  readonly #modules: BeatsConnectionModules;
  readonly #parser: FrameParser;
  readonly #openedAt = performance.now();
  readonly #touched = new Set<BeatsStream>();
  readonly #ticker: NodeJS.Timeout;
  readonly #acks: Acknowledgements;
  /** The window that is being received. */
  #window: Window | null = null;
  #inflate: { readonly engine: BoundedInflate; readonly parser: FrameParser } | null = null;
  #work: Promise<void> = Promise.resolve();
  #working = false;
  #blocked = false;
  #stopping = false;
  #closed = false;
  #readAt = performance.now();
  /** Bytes of an incomplete event. */
  #held = 0;

  constructor(socket: Socket, options: BeatsOptions, modules: BeatsConnectionModules) {
    this.#socket = socket;
    this.#options = options;
    this.#modules = modules;
    this.#parser = new FrameParser(options);
    this.#acks = new Acknowledgements({
      send: (bytes) => {
        if (!this.#closed) {
          socket.write(bytes);
        }
      },
      written: () => modules.pipeline.written(),
      metrics: modules.metrics,
    });
    this.#address = socket.remoteAddress ?? 'unknown';
    this.name = `${this.#address}:${socket.remotePort ?? 0}`;
    socket.setNoDelay(true);
    socket.on('data', (chunk: Buffer) => this.#data(chunk));
    socket.on('end', () => void this.#end());
    socket.on('error', (error) => modules.logger.debug({ err: error, peer: this.name }, 'sender connection failed'));
    socket.on('close', () => this.#close());
    this.#ticker = setInterval(() => this.#tick(), options.keepAliveMs);
  }

  /** The number of received events that are not acknowledged yet. */
  get waiting(): number {
    return this.#acks.windows.reduce((events, { received }) => events + received, this.#window?.received ?? 0);
  }

  get isResting(): boolean {
    return this.#blocked || (!this.#working && this.#window === null);
  }

  get isClosed(): boolean {
    return this.#closed;
  }

  /** Stops reading, acknowledges the received events when they are stored, and closes the connection. */
  async stop(): Promise<void> {
    this.#stopping = true;
    this.#socket.pause();
    await this.#work;
    // Lines after a gap are left for the sender to repeat, because decoding them out of order would lose records.
    await this.#acks.closeOff(this.#window);
    await this.#leave();
  }

  // ---- reading

  #data(chunk: Buffer): void {
    this.#readAt = performance.now();
    this.#modules.metrics.bytes.inc(chunk.length);
    this.#socket.pause();
    this.#work = this.#process(chunk);
  }

  /** Never rejects. */
  async #process(chunk: Buffer): Promise<void> {
    this.#working = true;
    try {
      await this.#take(this.#parser, chunk);
    } catch (error) {
      this.#fail(error);
    }
    this.#working = false;
    if (this.#window === null) {
      this.rests++;
    }
    if (!this.#stopping && !this.#closed) {
      this.#socket.resume();
    }
  }

  async #take(parser: FrameParser, chunk: Buffer): Promise<void> {
    parser.push(chunk);
    for (let frame = parser.next(); frame !== null && !this.#closed; frame = parser.next()) {
      const busy = this.#frame(frame);
      if (busy !== undefined) {
        await busy;
      }
    }
    this.#checkHeld();
    await this.#rest();
  }

  async #compressed(piece: Buffer, last: boolean): Promise<void> {
    const inflate = (this.#inflate ??= {
      engine: new BoundedInflate(this.#options.maxInflatedBytes),
      parser: new FrameParser(this.#options, true),
    });
    const { engine, parser } = inflate;
    for await (const chunk of engine.take(piece, last)) {
      await this.#take(parser, chunk);
      if (this.#closed) {
        return;
      }
    }
    if (!last) {
      return;
    }
    if (!parser.atBoundary) {
      throw new BeatsProtocolError('bad_frame', 'compressed frame ends within an event');
    }
    engine.close();
    this.#inflate = null;
  }

  /** Returns a promise only if the caller must wait. */
  #frame(frame: Frame): Promise<void> | undefined {
    if (frame.kind === 'window') {
      return this.#openWindow(frame.version, frame.count);
    }
    if (frame.kind === 'compressed') {
      return this.#compressed(frame.piece, frame.last);
    }
    const window = this.#window;
    if (window === null) {
      throw new BeatsProtocolError('bad_window', 'event outside a window');
    }
    if (frame.version !== window.version) {
      throw new BeatsProtocolError('bad_frame', 'mixed protocol versions');
    }
    window.received++;
    window.sequence = frame.sequence;
    this.#modules.metrics.events.inc();
    window.bytes += frame.kind === 'json' ? frame.payload.length : 0;
    const event = frame.kind === 'json' ? readEvent(frame.payload.toString()) : readPairs(frame.pairs);
    if ('dead' in event) {
      const text = frame.kind === 'json' ? frame.payload.toString() : JSON.stringify(Object.fromEntries(frame.pairs));
      const { code, reason } = event.dead;
      this.#modules.deadLetters.add({ origin: { file: this.name }, code, reason, line: text });
      this.#received(window);
      return undefined;
    }
    const stream = this.#modules.streams.of(event);
    const pass = (open: BeatsStream) => {
      this.#touched.add(open);
      const arrival = { line: event, window, peer: this.#modules.peer };
      open.take(arrival, this.#mayHaveSiblings() || open.awaitsWindow(arrival));
      this.#received(window);
    };
    if (stream instanceof Promise) {
      // The event already counts as received, so a keep-alive would otherwise acknowledge it.
      window.hold();
      return stream.then(pass).then(() => window.release());
    }
    pass(stream);
    return undefined;
  }

  #openWindow(version: LumberjackVersion, count: number): undefined {
    if (!this.#options.versions.includes(version)) {
      throw new BeatsProtocolError(
        'unwanted_version',
        version === 1
          ? "the sender uses version 1 of the lumberjack protocol (logstash-forwarder, Logstash's lumberjack output), which is disabled (beatsVersions)"
          : 'the sender uses version 2 of the lumberjack protocol, which is disabled (beatsVersions)',
      );
    }
    if (this.#window !== null) {
      const { received, count: announced } = this.#window;
      throw new BeatsProtocolError('bad_window', `new window after ${received} of ${announced} events`);
    }
    if (count > 0) {
      this.#window = new Window(version, count);
    }
    return undefined;
  }

  /** Returns whether earlier lines may still arrive on another connection. */
  #mayHaveSiblings(): boolean {
    return this.#modules.peer.size > 1 || performance.now() - this.#openedAt < YOUNG_MS;
  }

  #received(window: Window): void {
    if (!window.isReceived) {
      return;
    }
    this.#window = null;
    this.windows++;
    window.settle();
    this.#acks.owe(window);
  }

  /** Limits the total size of incomplete events, regardless of the number of senders. */
  #checkHeld(): void {
    const { held } = this.#modules;
    const now = this.#closed ? 0 : this.#parser.held + (this.#inflate?.parser.held ?? 0);
    held.bytes += now - this.#held;
    this.#held = now;
    if (now <= SHORT_EVENT || held.bytes <= this.#options.maxHeldBytes) {
      return;
    }
    throw new BeatsProtocolError('too_large', `too many incomplete events on all connections (${held.bytes} bytes)`);
  }

  /** Pauses until the store accepts more records. */
  async #rest(): Promise<void> {
    for (const stream of this.#touched) {
      stream.count();
    }
    this.#touched.clear();
    await this.#modules.pipeline.room();
    // The waiting lines may depend on another connection. To avoid a deadlock, that connection must not wait for this one.
    this.#blocked = true;
    while (!this.#closed && this.#isFull()) {
      await this.#acks.all;
    }
    this.#blocked = false;
  }

  #isFull(): boolean {
    const { windows } = this.#acks;
    if (windows.length > MAX_WAITING_WINDOWS) {
      return true;
    }
    return windows.reduce((bytes, window) => bytes + window.bytes, 0) > this.#options.maxWaitingBytes;
  }

  /** Sends keep-alives to a waiting sender, and closes idle connections. */
  #tick(): void {
    const whole = this.#acks.windows[0];
    const isSilent = !this.#working && performance.now() - this.#readAt > this.#options.idleMs;
    if (whole === undefined && isSilent) {
      this.#idle();
    } else if (whole !== undefined) {
      this.#acks.signOfLife(whole);
    } else if (this.#window !== null && this.#window.received > 0) {
      this.#acks.signOfLife(this.#window);
    }
  }

  // ---- the end

  #idle(): void {
    const what = this.#window === null ? 'no data' : 'no data within a window';
    this.#fail(new BeatsProtocolError('idle', `${what} for ${formatMillis(this.#options.idleMs)}`));
  }

  #fail(error: unknown): void {
    if (this.#closed) {
      return;
    }
    const { metrics, logger, rejections } = this.#modules;
    const code = error instanceof BeatsProtocolError ? error.code : 'failed';
    metrics.refused.inc({ reason: code });
    const certificate = this.#socket instanceof TLSSocket ? this.#socket.getPeerCertificate().subject?.CN : undefined;
    const fields = {
      reason: textOfError(error),
      ...(certificate === undefined ? {} : { certificate }),
      ...(code === 'failed' ? { err: error } : {}),
    };
    if (code === 'idle') {
      logger.info({ peer: this.name, code, ...fields }, 'closed idle sender connection');
    } else {
      rejections.log(this.#address, code, 'closed sender connection', fields);
    }
    this.#socket.destroy();
    this.#close();
  }

  /** The sender has closed its side. Its events are still acknowledged. */
  async #end(): Promise<void> {
    await this.#work;
    await this.#acks.all;
    this.#socket.end();
  }

  async #leave(): Promise<void> {
    if (this.#closed) {
      return;
    }
    const closed = new Promise<void>((resolve) => {
      this.#socket.once('close', () => resolve());
    });
    // Do not wait for a sender that does not close the connection or stops reading.
    const patience = setTimeout(() => this.#socket.destroy(), LEAVE_MS);
    this.#socket.end(() => this.#socket.destroy());
    await closed;
    clearTimeout(patience);
  }

  #close(): void {
    if (this.#closed) {
      return;
    }
    this.#closed = true;
    this.#modules.held.bytes -= this.#held;
    this.#held = 0;
    clearInterval(this.#ticker);
    this.#inflate?.engine.close();
    this.#inflate = null;
    this.#modules.onClosed();
  }
}
