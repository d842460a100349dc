// What the three waiting applications file besides their answers. All of it is invented.
import { storeOutsideVote } from '#council/writes.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { exampleId, newId } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Candidature } from '../candidature/candidatures/queries.ts';
import { storeAssets } from '../candidature/dossier/embeds/actions.ts';
import { championsId, championsWords } from '../candidature/dossier/embeds/champions.queries.ts';
import { citedIndicator, keepFigure } from '../candidature/dossier/figures/actions.ts';
import { storeGovernance } from '../candidature/dossier/governance/actions.ts';
import { type LetterContent, letterHash } from '../candidature/letters/letter.rules.ts';
import { defaultModel } from '../candidature/letters/model/rules.ts';
import { recordPledge } from '../candidature/letters/pledge.actions.ts';
import { storeInvitations } from '../candidature/letters/requests/actions.ts';
import { storeLetter } from '../candidature/letters/signing.actions.ts';
import { type AnswerBlock, importedPrefix } from '../model/rich-answer.rules.ts';
import { type Board, exampleFigure, exampleSeats } from './dossier.example.ts';

/** In a name, `{of}` stands for the application's own `of`. */
export interface SharedMaterial {
  readonly source: Said;
  /** The first one makes the pledge. */
  readonly supporters: readonly string[];
  readonly pledge: string;
  readonly council: Readonly<Record<'assembly' | 'number' | 'object', string>>;
  readonly board: Board;
}

export interface OwnMaterial {
  readonly name: string;
  readonly of: string;
  /** By indicator. */
  readonly figures: Readonly<Record<string, number>>;
  readonly supporterCount: number;
  readonly champions: readonly { readonly name: string; readonly sector: Said; readonly note: Said }[];
  readonly vote: Readonly<Record<'for' | 'against' | 'abstain', number>>;
  readonly pledgedEuros: number;
}

interface Draft {
  readonly tx: Tx;
  readonly at: Date;
  readonly lead: Viewer;
  readonly candidature: Candidature;
  readonly material: SharedMaterial & OwnMaterial;
}

/** These territories have no directory here, so the dossier keeps its champions as it would another site's. */
export const championsBlockId = `${importedPrefix}${championsId}`;

export async function addMaterial(draft: Draft): Promise<void> {
  const { tx, at, lead, candidature, material } = draft;
  for (const add of [addFigures, addChampions, addLetters, addVote]) await add(draft);
  const content = { seats: exampleSeats(material.board), means: {} };
  await storeGovernance(tx, lead, at, candidature.id, { version: 1, content });
}

async function addFigures({ tx, at, lead, candidature, material }: Draft): Promise<void> {
  const perimeter = { fr: `${material.name} (fictif)`, en: `${material.name} (fictitious)` };
  for (const asked of candidature.call.content.indicators) {
    const indicator = citedIndicator(asked, at);
    const given = {
      id: exampleId(`figure/${candidature.slug}/${asked.key}`),
      indicatorId: indicator.id,
      value: present(material.figures[asked.key], `example/waiting.json gives ${asked.key}`),
      precision: 'exact',
      perimeter,
    } as const;
    const figure = exampleFigure(given, material.source, civilDay(at));
    await keepFigure(tx, lead, at, candidature.id, { indicator, figure, presentedFor: asked.key });
  }
}

async function addChampions({ tx, at, candidature, material }: Draft): Promise<void> {
  const champions = material.champions.toSorted((a, b) => a.name.localeCompare(b.name, 'fr'));
  const texts = (lang: Lang): AnswerBlock[Lang] => ({
    title: championsWords.title[lang],
    items: champions.map(({ name, sector, note }) => ({
      label: name,
      text: sector[lang],
      value: null,
      note: note[lang],
    })),
    definition: championsWords.selected[lang],
    perimeter: candidature.carrier,
    source: material.source[lang],
  });
  const content: AnswerBlock = {
    id: championsBlockId,
    kind: 'champions',
    day: civilDay(at),
    fr: texts('fr'),
    en: texts('en'),
    logos: champions.map(() => null),
  };
  await storeAssets(tx, candidature.id, [{ kind: 'block', content }]);
}

async function addLetters({ tx, at, lead, candidature, material }: Draft): Promise<void> {
  const names = [
    ...material.supporters.slice(0, material.supporterCount).map((one) => one.replace('{of}', material.of)),
    ...material.champions.map((one) => one.name),
  ];
  const promise = {
    kind: 'cash',
    wording: material.pledge,
    amountCents: BigInt(material.pledgedEuros) * 100n,
    due: `${Number(civilDay(at).slice(0, 4)) + 3}-12-31`,
  } as const;
  const letters = names.map(
    (structureName, rank): LetterContent => ({
      id: newId(at),
      candidatureId: candidature.id,
      invitationId: newId(at),
      version: 1,
      structureName,
      signatoryName: `Signataire ${rank + 1} ${material.of} (fictive)`,
      capacity: 'Directrice générale',
      body: defaultModel(candidature).body.fr,
      promise: rank === 0 ? promise : null,
      publication: 'published',
      lang: 'fr',
      signedAt: at,
    }),
  );
  const invitations = letters.map((one) => ({ ...one, actorSlug: null, email: null }));
  await storeInvitations(tx, lead, candidature.id, invitations, at);
  for (const letter of letters) {
    await storeLetter(tx, { ...letter, sha256: letterHash(letter) });
    if (letter.promise) await recordPledge(tx, letter);
  }
}

async function addVote({ tx, at, candidature, material: { council, vote, of } }: Draft): Promise<void> {
  const content = {
    ...vote,
    assembly: council.assembly.replace('{of}', of),
    object: council.object,
    date: civilDay(at),
    number: council.number,
    outcome: 'adopted',
  } as const;
  const subject = `label/candidature/${candidature.id}`;
  await storeOutsideVote(
    tx,
    { id: newId(at), version: 1, subject, state: 'in_force', content, pieceId: null },
    at,
  );
}
