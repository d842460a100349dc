// The question that an import asks about a name which may be a known organisation's.
import { type Ask, questionName } from '#kit/imports/questions.ts';
import { nameKey } from '#sirene/public.ts';
import type { FoundActor } from './known-actor.rules.ts';
import { ActorIndex } from './name-index.rules.ts';

/** The known name that the person chooses, or else the file's. */
export function askWhichName(ask: Ask, name: string, { actor, candidates }: FoundActor): string {
  const names = [...new Set(candidates.map((one) => one.name))].slice(0, 20);
  if (actor || names.length === 0 || names.map(nameKey).includes(nameKey(name))) return name;
  const answer = ask({
    name: questionName('organisation', nameKey(name)),
    label: { fr: `Quelle organisation est « ${name} » ?`, en: `Which organisation is “${name}”?` },
    options: [
      ...names.map((one) => ({ value: nameKey(one), label: { fr: one, en: one } })),
      { value: '+', label: { fr: 'Une autre organisation', en: 'A different organisation' } },
    ],
  });
  return names.find((one) => nameKey(one) === answer) ?? name;
}

interface Named {
  readonly name: string;
  readonly siren: string | null;
}

/** The same for records without a profile. Each name is compared with the recorded ones, and with those given before it. */
export function nameSettler(ask: Ask, recorded: readonly Named[]): (given: Named) => string {
  const index = new ActorIndex([]);
  const ids = new Set<string>();
  const add = ({ name, siren }: Named): void => {
    const id = `${siren} ${nameKey(name)}`;
    if (ids.has(id)) return;
    ids.add(id);
    const identity = { name, names: [name], sirens: siren ? [siren] : [], communeCode: null };
    index.addCopies([{ ...identity, id, slug: id, state: 'listed', aliases: [] }]);
  };
  recorded.forEach(add);
  return ({ name: given, siren }) => {
    const found = index.find({ name: given, siren, withDoubts: true });
    const isRegistered = found.candidates.some(({ sirens }) => sirens.includes(siren ?? ''));
    const name = isRegistered ? given : askWhichName(ask, given, found);
    add({ name, siren });
    return name;
  };
}
