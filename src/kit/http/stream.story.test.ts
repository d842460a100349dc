import assert from 'node:assert/strict';
import { onEmpty } from '../../../test/harness/world.ts';
import { maxSubjects } from '../live/pace.ts';

const sittings = Array.from({ length: maxSubjects + 1 }, () => `council/sitting/${crypto.randomUUID()}`);

async function firstMessages(response: Response): Promise<string> {
  assert.equal(response.headers.get('content-type'), 'text/event-stream');
  let text = '';
  for await (const bytes of response.body ?? []) {
    text += Buffer.from(bytes).toString();
    if (text.split('\n\n').length > 2) break;
  }
  return text;
}

onEmpty('/en-direct streams one sitting or several, and nothing else', async (world) => {
  const visitor = world.visitor();
  const [one, two] = sittings;
  assert.match(
    await firstMessages(await visitor.raw(`/en-direct?sujets=${one},${two},${one}`)),
    new RegExp(`^data: ${one} \\d+\n\ndata: ${two} \\d+\n\n$`),
  );
  assert.equal((await visitor.raw(`/en-direct?sujets=${one}`, { method: 'HEAD' })).status, 200);
  assert.equal(world.parts.live.audience(one ?? ''), 0, 'no listener is left');
  for (const refused of ['', `${one},label/draft/${crypto.randomUUID()}`, sittings.join(',')])
    assert.equal((await visitor.raw(`/en-direct?sujets=${refused}`)).status, 404);
});
