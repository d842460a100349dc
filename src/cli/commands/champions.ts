import { answerTo } from '#champions/evaluator/answer.rules.ts';
import { type DocumentFault, readDocument } from '#champions/evaluator/document.rules.ts';
import { documentFaults } from '#champions/evaluator/messages.ts';
import { readJson } from '#kit/formats/json-input.ts';
import type { ExitCode, Io } from '../io.ts';

/** `totem champions select`: one JSON document in, one out. A malformed one exits 2 with every fault. */
export async function selectChampions(io: Io): Promise<ExitCode> {
  const json = await readJson(io.input);
  if (!json.ok) return refuseDocument(io, [{ code: 'NOT_JSON', at: '$' }], ` (${json.refusals.join(', ')})`);
  const document = readDocument(json.value);
  if (!document.ok) return refuseDocument(io, document.refusals);
  io.out(answerTo(document.value));
  return 0;
}

function refuseDocument(io: Io, refusals: readonly DocumentFault[], detail = ''): ExitCode {
  const colon = io.lang === 'fr' ? ' :' : ':';
  const faults = refusals.map(({ code, at }) => ({
    code,
    at,
    message: `${at}${colon} ${documentFaults[code][io.lang]}${detail}.`,
  }));
  if (io.json) io.out(JSON.stringify({ error: 'BAD_INPUT', faults }));
  else io.err(faults.map((one) => one.message).join('\n'));
  return 2;
}
