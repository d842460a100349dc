// Which member a row of a list is about.
import type { Said } from '#kit/base/i18n.ts';
import { sirenIn } from '#kit/base/siren.ts';
import type { ImportRow } from '#kit/imports/cells.ts';
import { personWords } from '#kit/imports/messages.ts';
import { type IsErased, type Person, personFault, personOf } from '#kit/imports/person-columns.ts';
import { askWhichPerson, PersonIndex } from '#kit/imports/person-index.ts';
import { nameKey } from '#kit/imports/person-names.ts';
import { type Ask, questionName } from '#kit/imports/questions.ts';
import type { ImportFile } from '#kit/imports/spec.ts';
import { nameSettler } from '#register/actors/actors/doubtful-names.rules.ts';
import type { ActorClues } from '#register/actors/actors/known-actor.rules.ts';
import { questions, remarks } from './import-words.rules.ts';
import { hasExactName, type Member, MemberIndex, type Membership } from './rules.ts';

interface Profile {
  readonly id: string;
  readonly slug: string;
  readonly name: string;
}

/** The register's finder. Without `actor`, the candidates are in doubt. */
export type FindActor = (clues: ActorClues) => {
  readonly actor: Profile | null;
  readonly candidates: readonly Profile[];
};

/** With `holder`, a member who is recorded under another name or address. */
export interface FoundMember extends Member {
  readonly holder?: string;
}

function askProfile(name: string, candidates: readonly Profile[], ask: Ask): Profile | 'none' | 'skip' {
  const shown = candidates.slice(0, 20);
  const answer = ask({
    name: questionName('profile', name),
    label: questions.profile(name),
    options: [
      ...shown.map(({ id, name: own, slug }) => ({
        value: id,
        label: { fr: `${own} (/acteurs/${slug})`, en: `${own} (/acteurs/${slug})` },
      })),
      { value: 'none', label: questions.noProfile },
      { value: 'skip', label: questions.leaveOut },
    ],
  });
  return shown.find(({ id }) => id === answer) ?? (answer === 'none' ? 'none' : 'skip');
}

/** Somebody who joined again is imported from that year on: the dues of earlier years are already counted, without their name. */
function erasureCheck(
  all: readonly Membership[],
  isErased: IsErased,
): (person: Person, year: number) => boolean {
  const isSame = (row: Membership, { name, email }: Person): boolean =>
    email === null ? nameKey(row.name ?? '') === nameKey(name ?? '') : row.email === email;
  return (person, year) => isErased(person) && !all.some((row) => row.year <= year && isSame(row, person));
}

function chosenProfile(
  clues: Record<'name' | 'siren' | 'website' | 'email', string>,
  findActor: FindActor,
  ask: Ask | null,
): Profile | 'none' | 'skip' {
  const { name, email, siren } = clues;
  const found = findActor(clues);
  if (found.actor || !ask) return found.actor ?? 'none';
  const { candidates } = found.candidates.length === 0 ? findActor({ ...clues, withDoubts: true }) : found;
  if (candidates.length === 0) return 'none';
  return askProfile(name || email || siren, candidates, ask);
}

function organisationUnderName(row: ImportRow, findActor: FindActor): string | null {
  const name = row.cell('firstName') === '' ? row.cell('name') : '';
  return findActor({ name, siren: row.cell('siren'), website: '', email: '' }).actor?.name ?? null;
}

/** Gives a row's member for a year, or why it has none. */
export function memberReader(
  all: readonly Membership[],
  { rows, ask }: ImportFile,
  findActor: FindActor,
  isErased: IsErased = () => false,
): (row: ImportRow, year: number) => FoundMember | Said {
  const index = new MemberIndex(all);
  const people = new PersonIndex(all.filter((row) => row.organisation === null));
  const namesInFile = new Set(rows.map(personOf).map(({ name, email }) => `${nameKey(name ?? '')} ${email}`));

  const asPerson = (member: Member, year: number): FoundMember => {
    if (index.find(member).length > 0) return member;
    const [same] = people.same(member);
    // Somebody who has a row of their own in the file is not this one.
    const candidates = same
      ? []
      : people
          .resembling(member)
          .filter((row) => row.year === year && !namesInFile.has(`${nameKey(row.name ?? '')} ${row.email}`));
    const known = same ?? askWhichPerson(ask, member, candidates);
    return known ? { ...member, name: member.name ?? known.name, holder: known.holder } : member;
  };

  const unlisted = all.flatMap(({ organisation: name, actorId }) =>
    name && !actorId ? { name, siren: null } : [],
  );
  const settleName = nameSettler(ask, unlisted);
  const staysErased = erasureCheck(all, isErased);
  return (row, year) => {
    const listed = personOf(row);
    const isLeftOut = staysErased(listed, year);
    // An organisation stays a member, without that contact.
    const company = isLeftOut && (listed.organisation ?? organisationUnderName(row, findActor));
    if (company === null) return personWords.erased;
    const person = company ? { organisation: company, name: null, email: null } : listed;
    const fault = personFault(person);
    if (fault) return fault;
    // In a list of companies, « Nom » is the company's, and keeps its order.
    const isAlone = person.organisation === null && row.cell('firstName') === '';
    const name = person.organisation ?? (isAlone ? row.cell('name') : '');
    const isNamed = person.name !== null || person.organisation !== null;
    const [asOrganisation, alone] = [
      { ...person, name: isAlone ? null : person.name, organisation: name, actorId: null },
      { ...person, name: isAlone && /^\p{Lu}{2}[^,]*$/u.test(name) ? name : person.name, actorId: null },
    ];
    const isRecorded = (member: Member): boolean =>
      index.find(member).some((one) => one.year === year && one.actorId === null);
    if (person.organisation === null && row.cell('siren') === '' && isRecorded(alone)) return alone;
    // An earlier import may have taken the company's name for a person's.
    const mistaken = { ...alone, name, organisation: null };
    if (person.organisation !== null && isRecorded(mistaken)) return mistaken;
    if (!isNamed && people.same(person).length > 0) return asPerson(alone, year);
    // A person who joins as such is not their employer, whatever their address.
    const email = person.organisation !== null || !isNamed ? (person.email ?? '') : '';
    const website = name === '' && isNamed ? '' : row.cell('website');
    const siren = row.cell('siren');
    const isBare = name !== '' && isRecorded(asOrganisation);
    const chosen = chosenProfile({ name, siren, website, email }, findActor, isBare ? null : ask);
    if (chosen === 'skip') return remarks.ambiguous;
    if (chosen !== 'none') {
      const linked = { ...asOrganisation, organisation: chosen.name, actorId: chosen.id };
      // The profile may have another spelling's membership, while this name has its own.
      const own = index.find(asOrganisation).find((one) => one.year === year && hasExactName(one, name));
      return own && index.find(linked).find((one) => one.year === year) !== own ? asOrganisation : linked;
    }
    if (!isNamed) return personWords.noName;
    if (person.organisation === null && !isBare) return asPerson(alone, year);
    const settled = { ...asOrganisation, organisation: settleName({ name, siren: sirenIn(siren) }) };
    return index.isAmbiguous(settled) ? remarks.severalMembers : settled;
  };
}
