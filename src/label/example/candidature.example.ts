import { addCommitment, type NewCommitment } from '#evidence/writes.ts';
import { exampleId } from '#kit/base/ids.ts';
import { present, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import { mandatesInForce } from '#people/public.ts';
import type { Candidature } from '../candidature/candidatures/queries.ts';
import { saveAnswer } from '../candidature/dossier/answers/actions.ts';
import { chooseFigure } from '../candidature/dossier/figures/actions.ts';
import { saveGovernance } from '../candidature/dossier/governance/actions.ts';
import { saveProfile } from '../examination/jury/experts.actions.ts';
import { createSession, storeIdentity } from '../examination/jury/sessions.actions.ts';
import type { Readiness } from '../model/completeness.rules.ts';
import type { Expertise } from '../model/expertises.rules.ts';
import type { GovernanceContent } from '../model/governance.rules.ts';
import { storeRehearsalDraft } from '../rehearsal/actions.ts';

/** The example's fictitious draft. People and figures are named by their example keys. */
export interface Rehearsal extends Pick<Candidature, 'slug' | 'title' | 'about'> {
  readonly epci: string;
  readonly governance: GovernanceContent;
  readonly answers: readonly {
    question: string;
    text: string;
    blankReason: string | null;
    readiness: Readiness;
    by: string;
  }[];
  readonly figures: readonly { indicator: string; figure: string | null; blankReason: string | null }[];
  readonly commitmentSource: string;
  readonly commitments: readonly Omit<NewCommitment, 'id' | 'subject' | 'at' | 'addedBy'>[];
}

/** A fictitious expert: the key of their person, where they work, their territory (INSEE), what they know. */
export type Profile = readonly [
  key: string,
  organisation: string,
  territory: string,
  knows: readonly Expertise[],
];

interface Owner {
  readonly editionId: string;
  readonly carrier: string;
  readonly sourceId: string | null;
  readonly lead: Viewer;
  readonly office: Viewer;
}

/** A person of the example under their own mandate. */
export async function examplePerson(ctx: Ctx, key: string): Promise<Viewer> {
  const personId = exampleId(`person/${key}`);
  const mandates = await mandatesInForce(ctx, personId);
  const own = mandates.find((one) => one.id === exampleId(`mandate/${key}`));
  return { personId, name: null, acting: present(own, `the example has the mandate ${key}`), mandates };
}

/** Opens the draft with its commitments. Answers the rows added. */
export async function addRehearsal(tx: Tx, at: Date, rehearsal: Rehearsal, owner: Owner): Promise<number> {
  const { slug, epci, commitments } = rehearsal;
  const id = exampleId(`candidature/${slug}`);
  const basis = {
    fr: 'Brouillon fictif ouvert avec l’exemple.',
    en: 'Fictitious draft created with the example data.',
  };
  await storeRehearsalDraft(tx, at, owner.lead, { ...rehearsal, ...owner, id, basis });
  await storeIdentity(tx, at, owner.office, { candidatureId: id, sirens: [epci], territories: [epci] });
  for (const one of commitments)
    await addCommitment(tx, {
      ...one,
      id: exampleId(`commitment/repetition/E${one.rank}`),
      subject: `label/candidature/${id}`,
      sourceId: owner.sourceId,
      at,
      addedBy: 'system/example',
    });
  return 4 + commitments.length;
}

/**
 * Fills the draft in, describes the experts and opens a session, through the actions of their forms. Each step does nothing
 * the second time, so an interrupted load resumes; the session comes last and marks the end. Answers the rows added.
 */
export async function fillRehearsal(
  ctx: Ctx,
  call: string,
  { slug, answers, figures, governance }: Rehearsal,
  experts: readonly Profile[],
): Promise<number> {
  const lead = await examplePerson(ctx, 'territory-lead');
  const draft = { slug, version: 0 };
  for (const one of answers)
    check(await saveAnswer(ctx, await examplePerson(ctx, one.by), { ...one, ...draft }));
  for (const { indicator, figure, blankReason } of figures) {
    const choice = figure === null ? { blankReason: blankReason ?? '' } : { figureId: exampleId(figure) };
    check(await chooseFigure(ctx, lead, { ...draft, indicator, choice }));
  }
  check(await saveGovernance(ctx, lead, { ...draft, content: governance }));
  for (const [key, organisation, territory, expertises] of experts) {
    const profile = {
      organisation,
      siren: null,
      territories: territory ? [territory] : [],
      expertises,
      ties: [],
    };
    const input = { expertId: exampleId(`person/${key}`), read: 0, profile };
    const saved = await saveProfile(ctx, await examplePerson(ctx, key), input);
    if (saved.ok || saved.refusals[0] !== 'PROFILE_CHANGED') check(saved);
  }
  const title = { fr: 'Séance d’essai', en: 'Test meeting' };
  const office = await examplePerson(ctx, 'programme-office');
  const preset = { id: exampleId('session/repetition'), slug: 'repetition' };
  check(await createSession(ctx, office, { title, call, sitsOn: null, standing: 'rehearsal' }, preset));
  return answers.length * 2 + figures.length + experts.length + 2;
}

function check(done: Result<unknown, unknown>): void {
  if (!done.ok) throw new Error(`example/candidatures.json was refused: ${JSON.stringify(done.refusals)}`);
}
