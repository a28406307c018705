import { render } from '#trace/texts/render.ts';
import type { EngineReply, EngineRequest } from './engineMessages.ts';
import { QuestionRefusal } from './limits.ts';
import { TableEngine } from './tableEngine.ts';

// The child process that answers questions. It reads no file, so it has only the facts that its parent sends. It ends with its parent.

const engine = new TableEngine();

function replyTo({ method, input }: EngineRequest): EngineReply {
  try {
    return { result: engine.db.limited(() => (engine[method] as (...given: unknown[]) => unknown)(...input)) };
  } catch (error) {
    return error instanceof QuestionRefusal
      ? { refusal: render(error.text) }
      : { failure: String((error as Error).stack) };
  }
}

process.on('message', (request: EngineRequest) => process.send!(replyTo(request), () => {}));
// Ctrl-C reaches the whole process group, and the parent may still be answering.
process.on('SIGINT', () => {});
