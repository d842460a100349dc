import { mayWithAny } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { knownCandidature } from '../candidature/candidatures/access.page.ts';
import { findDeposit, lastDeposit } from '../candidature/candidatures/deposits.queries.ts';
import { candidatureHistory } from '../candidature/candidatures/history.queries.ts';
import type { Candidature } from '../candidature/candidatures/queries.ts';
import { resolutionWords } from '../candidature/commitments/resolution.messages.ts';
import { figureText } from '../candidature/dossier/figures/figure.component.tsx';
import { readWrittenPart } from '../candidature/filing/queries.ts';
import { actorNames, eventNames } from '../core/messages.ts';
import { examinerPermissions, labelPermissions } from '../core/permissions.ts';
import { shownStanding } from '../held/follow-up/commitment.component.tsx';
import { followUpWithResolutions } from '../held/follow-up/queries.ts';
import type { CandidatureEvent } from '../model/candidature-states.rules.ts';
import { type Frozen, frozenPart } from '../model/deposit-content.rules.ts';
import type { CandidatureThread, ThreadDecision, ThreadFile } from './thread.queries.ts';

const decisionEvents: readonly CandidatureEvent[] = [
  'labelled',
  'sent_back',
  'refused',
  'confirmed',
  'not_confirmed',
  'put_back_in_play',
  'renewed',
  'not_renewed',
  'suspended',
  'suspension_lifted',
  'revoked',
  'withdrawn',
];

/** The label's part of the thread, for the candidature at this address and under this reader's rights. */
export async function candidatureThread(visit: Visit): Promise<CandidatureThread> {
  const candidature = await knownCandidature(visit);
  if (candidature.isExternal) throw new Stop('NOT_FOUND');
  const ours = mayWithAny(visit.viewer, labelPermissions, 'candidature.edit', candidature.organisationId);
  const followed = await followUpWithResolutions(visit.ctx, candidature, ours);
  return {
    candidature,
    ours,
    file: await readableFile(visit, candidature, ours),
    decisions: await decisionsOf(visit, candidature),
    votedIds: followed.filter((one) => shownStanding(one) === 'voted').map((one) => one.commitment.id),
    reservations: new Map(
      followed.flatMap(({ commitment: { id, reservation } }) =>
        reservation ? [[id, resolutionWords[reservation][visit.lang]]] : [],
      ),
    ),
  };
}

/** The last filed version, for its team and examiners; before that, the draft, for its team alone. */
async function readableFile(
  visit: Visit,
  candidature: Candidature,
  ours: boolean,
): Promise<ThreadFile | null> {
  const { ctx, lang } = visit;
  if (!ours && !mayWithAny(visit.viewer, examinerPermissions, 'deposit.read')) return null;
  const base = `/candidatures/${candidature.slug}`;
  const cited = (
    { figures }: Frozen,
    pathOf: (key: string, criterion: string) => string,
  ): ThreadFile['figures'] =>
    candidature.call.content.indicators.flatMap(({ key, criterion, name }) => {
      const filled = figures.find((one) => one.indicator === key)?.figure;
      if (!filled || !('given' in filled)) return [];
      const { perimeter, asOf, source } = filled.given;
      const value = { text: figureText(filled.given, lang), perimeter: perimeter[lang], asOf, source };
      return [{ name: name[lang], criterion, path: pathOf(key, criterion), values: [value] }];
    });
  const version = await lastDeposit(ctx, candidature.id);
  const deposit = version === null ? null : await findDeposit(ctx, candidature.id, version);
  if (deposit)
    return {
      version,
      figures: cited(deposit.content, (_key, criterion) => `${base}/depots/${version}#frozen-${criterion}`),
    };
  if (!ours || candidature.standing === 'historical') return null;
  const draft = frozenPart((await readWrittenPart(ctx, candidature, [], () => false)).toFreeze);
  return { version: null, figures: cited(draft, (key) => `${base}/dossier/chiffres#chiffre-${key}`) };
}

/** From the public history, so never a decision that is being prepared. */
async function decisionsOf({ ctx, lang }: Visit, { id }: Candidature): Promise<ThreadDecision[]> {
  return (await candidatureHistory(ctx, id))
    .flatMap((item) => (item.kind === 'known' && decisionEvents.includes(item.step.event) ? [item.step] : []))
    .map((step) => ({
      name: eventNames[step.event][lang],
      date: step.dateWords?.[lang] ?? formatPartialDate(step.at ? civilDay(step.at) : step.knownDate, lang),
      by: (step.by ?? actorNames[step.actor])[lang],
      basis: step.basis[lang],
    }));
}
