import { type ParseArgsOptionsConfig, parseArgs } from 'node:util';

const text = { type: 'string' } as const;
const flag = { type: 'boolean', default: false } as const;
const list = { type: 'string', multiple: true } as const;

/** Every command takes these: the form of its answer, and the settings of the instance. */
export const commonOptions = {
  lang: text,
  json: flag,
  help: { ...flag, short: 'h' },
  data: text,
  port: text,
  host: text,
  demo: flag,
  'temporary-disk': flag,
  'behind-proxy': flag,
} as const;

export const commandOptions = {
  start: { empty: flag, administrator: text, as: text },
  'sign-in-link': {},
  token: { scope: text, name: text, days: text },
  network: { label: text },
  migrate: {},
  backup: { out: text },
  restore: { identity: text, 'from-bucket': flag, as: text, obligations: text },
  keys: { date: text },
  'files accept': {},
  'example load': {},
  export: { out: text },
  'champions select': {},
  'council check': {},
  'funding export': { format: text, books: text, year: text, all: flag, out: text },
  'label assign': {},
  'label calibrate': {},
  'register contours': { source: text, date: text, licence: text },
  'register diff': { before: text, after: text, key: text, out: text, encoding: text },
  'register export': { out: text },
  'register import': {
    'legal-units': text,
    establishments: text,
    published: text,
    title: text,
    'natural-persons': text,
    department: list,
    perimeter: list,
    replace: flag,
    encoding: text,
  },
  'register lookup': { name: text, commune: text, website: text },
  'register match': { against: text, queries: text, out: text, encoding: text },
  verify: { sitting: text, checkpoint: text, bundle: text, issuer: text, act: text, dossier: text },
} as const;

export type CommandName = keyof typeof commandOptions;

type Values<Declared> = {
  readonly [Name in keyof Declared]: Declared[Name] extends typeof list
    ? readonly string[] | null
    : Declared[Name] extends typeof flag
      ? boolean
      : string | null;
};

/** A command's options as typed; null where one was not. */
export type Options<Name extends CommandName> = Values<typeof commonOptions & (typeof commandOptions)[Name]>;

/** Finds the command, then reads its options. Those that it does not take, or that lack their value, go to `faults`. */
export function readOptions(
  args: readonly string[],
  faults: string[],
): { name: string; words: string[]; values: Options<CommandName> } {
  // An option may come before the command, and its value is not one of the words.
  const known: ParseArgsOptionsConfig = Object.assign({}, commonOptions, ...Object.values(commandOptions));
  const words = parseArgs({ args, options: known, strict: false }).positionals;
  const name = nameOf(words);
  const options = isCommand(name) ? ({ ...commonOptions, ...commandOptions[name] } as typeof known) : known;
  // Strict parsing stops at the first fault, and says it in English only.
  const { values, tokens } = parseArgs({ args, options, strict: false, tokens: true });
  for (const token of tokens) {
    if (token.kind !== 'option') continue;
    if (options[token.name]?.type === (token.value === undefined ? 'boolean' : 'string')) continue;
    faults.push(token.rawName);
    delete values[token.name];
  }
  const given = Object.keys(options).map((option) => [option, values[option] ?? null]);
  return { name, words, values: Object.fromEntries(given) };
}

export function isCommand(name: string): name is CommandName {
  return Object.hasOwn(commandOptions, name);
}

/** The words that name a command: those that a file may follow are named by their first two. */
function nameOf(words: readonly string[]): string {
  const [first = ''] = words;
  if (['sign-in-link', 'restore', 'keys', 'token', 'network'].includes(first)) return first;
  const two = words.slice(0, 2).join(' ');
  return words.length === 3 && two === 'register contours' ? two : words.join(' ');
}
