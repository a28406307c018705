import { describe, expect, it } from 'vitest';
import { LogDestination } from './logDestination.ts';

/** A file on a disk with limited free space. */
class Disk {
  text = '';
  room = Number.POSITIVE_INFINITY;
  code = 'ENOSPC';

  readonly write = (_descriptor: number, bytes: Uint8Array, from: number, length: number): number => {
    const taken = Math.min(length, this.room);
    if (taken === 0) {
      throw Object.assign(new Error(`${this.code}: refused, write`), { code: this.code });
    }
    this.text += Buffer.from(bytes.subarray(from, from + taken)).toString('latin1');
    this.room -= taken;
    return taken;
  };

  get lines(): readonly unknown[] {
    return this.text
      .split('\n')
      .slice(0, -1)
      .map((line) => JSON.parse(line) as unknown);
  }
}

function destinationOn(disk: Disk): LogDestination {
  return new LogDestination(2, disk.write as never);
}

const line = (number: number): string => `{"number":${number}}\n`;

describe('a log that cannot be written', () => {
  it.each(['ENOSPC', 'EPIPE', 'EIO', 'EAGAIN'])(
    'drops and counts lines on %s, and logs the count once writes recover',
    (code) => {
      const disk = new Disk();
      disk.code = code;
      const log = destinationOn(disk);
      log.write(line(1));
      disk.room = 0;
      log.write(line(2));
      log.write(line(3));
      expect(log.lost).toBe(2);
      disk.room = Number.POSITIVE_INFINITY;
      log.write(line(4));
      log.write(line(5));
      expect(disk.lines).toEqual([
        { number: 1 },
        {
          level: 40,
          time: expect.any(String),
          lost: 2,
          msg: `lost log lines: ${code}: refused, write`,
        },
        { number: 4 },
        { number: 5 },
      ]);
      expect(log.lost).toBe(2);
    },
  );

  it('keeps lines intact after a partial write', () => {
    const disk = new Disk();
    const log = destinationOn(disk);
    disk.room = 5;
    log.write(line(1));
    log.write(line(2));
    disk.room = 3;
    log.write(line(3));
    disk.room = Number.POSITIVE_INFINITY;
    log.write(line(4));
    expect(disk.lines).toEqual([{ number: 1 }, expect.objectContaining({ lost: 2 }), { number: 4 }]);
  });
});
