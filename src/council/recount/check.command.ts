import { z } from 'zod';
import { isPlainDate } from '#kit/dates/calendar.ts';
import { parseBoundedJson } from '#kit/formats/bounded-json.ts';
import { closedSession } from '../debate/closed-session.rules.ts';
import { scdlFaults } from '../deliberations/scdl/row.rules.ts';
import { proxyUsable } from '../law/ballot-admission.rules.ts';
import { ballotRequest } from '../law/ballot-mode.rules.ts';
import { nominationOf } from '../law/nomination.rules.ts';
import { noticeOf } from '../law/notice.rules.ts';
import { outcomeOf } from '../law/outcome.rules.ts';
import { quorumOf } from '../law/quorum.rules.ts';
import { videoItems, videoVote } from '../law/video.rules.ts';
import { proseFrench } from '../votes/prose.rules.ts';

const id = z.string();
const count = z.int().min(0).max(999);
const date = z.string().refine(isPlainDate);
const mode = z.enum(['ordinary', 'public', 'secret']);

// Written by hand rather than as a record: every own key counts, « __proto__ » included.
const row = z.custom<Readonly<Record<string, string>>>(isRow);

/** One question of `totem council check`: closed kinds, counts from 0 to 999, real dates; other keys are ignored. */
const checkInput = z.discriminatedUnion('kind', [
  z.object({
    id,
    kind: z.literal('quorum'),
    inOffice: count,
    notCountedL1111_6_II: count.default(0),
    present: count,
  }),
  z.object({
    id,
    kind: z.literal('request'),
    present: count.min(1),
    for: z.enum(['public', 'secret']),
    requesting: count,
  }),
  z.object({
    id,
    kind: z.literal('vote'),
    mode,
    for: count,
    against: count,
    abstain: count,
    notTakingPart: count.default(0),
    blank: count.default(0),
    null: count.default(0),
    chairVote: z.enum(['for', 'against', 'abstain']).nullable().default(null),
    accounts: z.boolean().default(false),
  }),
  z.object({
    id,
    kind: z.literal('closedSession'),
    requestedBy: z.enum(['president', 'members']),
    members: count,
    for: count,
    against: count,
    abstain: count,
    presentOrRepresented: count,
  }),
  z.object({
    id,
    kind: z.literal('notice'),
    sent: date,
    sitting: date,
    type: z.enum(['first', 'second', 'urgent']),
  }),
  z.object({
    id,
    kind: z.literal('proxy'),
    grantor: z.object({ present: z.boolean() }),
    holder: z.object({ present: z.boolean(), recused: z.boolean(), alreadyHolds: count }),
    consecutiveSittings: count,
    certifiedIllness: z.boolean(),
  }),
  z.object({
    id,
    kind: z.literal('nomination'),
    round: z.literal([1, 2, 3]),
    candidates: z.array(z.object({ name: z.string(), votes: count, born: date })),
    blank: count.default(0),
    null: count.default(0),
  }),
  z.object({
    id,
    kind: z.literal('video'),
    item: z.enum(videoItems),
    mode,
    secretGranted: z.boolean(),
  }),
  z.object({ id, kind: z.literal('scdl'), row }),
]);

export type CheckInput = z.infer<typeof checkInput>;

/** The question a JSON value asks, absent counts set to 0; null when it is not one of the contract's. */
export function checkInputOf(json: unknown): CheckInput | null {
  const read = checkInput.safeParse(json);
  return read.success ? read.data : null;
}

/** The id of a question, even of a wrong one; null when it has none that can be read. */
export function readableId(json: unknown): string | null {
  if (typeof json !== 'object' || json === null || Array.isArray(json)) return null;
  const read = id.safeParse(Object.getOwnPropertyDescriptor(json, 'id')?.value);
  return read.success ? read.data : null;
}

function isRow(value: unknown): boolean {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return false;
  return Object.values(value).every((cell) => typeof cell === 'string');
}

/**
 * `totem council check`: reads JSON lines (UTF-8), writes one answer per line in the same order, skips empty lines.
 * Returns the exit status: 1 when a line was not a valid question, else 0. A line that is not UTF-8 is such a line.
 */
export async function checkStream(
  input: AsyncIterable<Uint8Array | string>,
  write: (text: string) => unknown,
): Promise<0 | 1> {
  let status: 0 | 1 = 0;
  for await (const line of linesOf(input)) {
    if (line !== null && line.trim() === '') continue;
    const answer = line === null ? invalid(null) : checkLine(line);
    if (!answer.valid) status = 1;
    await write(`${answer.text}\n`);
  }
  return status;
}

interface Answer {
  readonly valid: boolean;
  readonly text: string;
}

/** Answers one question to the law of a sitting: one JSON line in, one JSON line out, without its line feed. */
export function checkLine(line: string): Answer {
  const json = parsed(line);
  const input = checkInputOf(json);
  if (input === null) return invalid(readableId(json));
  return { valid: true, text: JSON.stringify({ id: input.id, ...answerTo(input) }) };
}

function invalid(id: string | null): Answer {
  return { valid: false, text: JSON.stringify({ id, error: 'INVALID_INPUT' }) };
}

function answerTo(input: CheckInput): object {
  switch (input.kind) {
    case 'quorum':
      return quorumOf(input);
    case 'request':
      return ballotRequest(input);
    case 'vote':
      return { ...outcomeOf(input), prose: { fr: proseFrench(input) } };
    case 'closedSession':
      return closedSession(input);
    case 'notice':
      return noticeOf(input);
    case 'proxy':
      return proxyUsable(input);
    case 'nomination':
      return nominationOf(input);
    case 'video':
      return videoVote(input);
    case 'scdl': {
      const errors = scdlFaults(input.row);
      return { valid: errors.length === 0, errors };
    }
  }
}

function parsed(line: string): unknown {
  try {
    return parseBoundedJson(line);
  } catch {
    return undefined;
  }
}

/** Splits on line feeds only: a JSON string may hold U+2028, which readers of lines take for an end. Null: not UTF-8. */
async function* linesOf(input: AsyncIterable<Uint8Array | string>): AsyncGenerator<string | null> {
  let pending: Buffer[] = [];
  for await (const chunk of input) {
    let rest = typeof chunk === 'string' ? Buffer.from(chunk) : Buffer.from(chunk);
    for (let end = rest.indexOf(10); end !== -1; end = rest.indexOf(10)) {
      yield decoded(Buffer.concat([...pending, rest.subarray(0, end)]));
      pending = [];
      rest = rest.subarray(end + 1);
    }
    if (rest.length > 0) pending.push(rest);
  }
  if (pending.length > 0) yield decoded(Buffer.concat(pending));
}

function decoded(bytes: Buffer): string | null {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}
