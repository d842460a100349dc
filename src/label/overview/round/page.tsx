// The cards at the top of a call's page and of a session's, for the programme.

import { JuryCards, ReviewStageCounts, StageCounts } from '#jury/parts.tsx';
import type { JuryOverview } from '#jury/public.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { CallOverview } from '../../call/calls/detail.page.tsx';
import { callFilesPath } from '../../call/calls/head.page.ts';
import type { Call } from '../../call/calls/queries.ts';
import { candidatureConflicts, sessionConflicts } from '../../candidature/candidatures/membership.queries.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import type { SessionOverview } from '../../examination/jury/session.page.tsx';
import { findJury, type JurySession, listSessions } from '../../examination/jury/sessions.queries.ts';
import { rankedDossiers, readResults } from '../../examination/scoring/results.queries.ts';
import { takesReviews } from '../../model/candidature-states.rules.ts';
import { filesOfCall } from '../files.queries.ts';
import { labelRoundWords } from './messages.ts';

const groups = [
  { key: 'completeness', tone: 'light', states: ['filed', 'to_complete'] },
  { key: 'review', tone: 'medium', states: ['co_construction'] },
  { key: 'committee', tone: 'abstention', states: ['proposed', 'in_committee'] },
  { key: 'decision', tone: 'signal', states: ['advised'] },
  {
    key: 'granted',
    tone: 'dark',
    states: [
      'labelled_trial',
      'in_audit',
      'confirmed',
      'back_in_play',
      'suspended',
      'not_confirmed',
      'expired',
    ],
  },
  { key: 'ended', tone: 'rest', states: ['refused', 'abandoned', 'closed'] },
] as const;

/** A session has no deadline of its own: its reviews are due on the day it sits. */
async function juryOf({ ctx, lang }: Visit, session: JurySession): Promise<JuryOverview> {
  const jury = found(await findJury(ctx, 'id', session.id));
  const results = await readResults(ctx, jury);
  const open = new Set(jury.dossiers.flatMap((one) => (takesReviews(one.state) ? one.id : [])));
  const counted = results.reviews.filter(
    ({ state, candidatureId }) => state === 'given' || (state !== 'withdrawn' && open.has(candidatureId)),
  );
  const hasGroups = (results.calibration?.groups.length ?? 0) > 1;
  const path = `/jury/${session.slug}/resultats`;
  return {
    people: 'experts',
    reviewers: [...Map.groupBy(counted, (one) => one.expertId)].map(([id, own]) => ({
      name: results.names.get(id) ?? '–',
      given: own.filter((one) => one.state === 'given').length,
      assigned: own.length,
    })),
    dueOn: session.sitsOn,
    isClosed: open.size === 0,
    scale: results.scale,
    applications: rankedDossiers(jury, results).map((one) => ({
      ...one,
      title: one.title[lang],
      path: `/instruction/${one.slug}`,
      group: hasGroups ? labelRoundWords.group[lang](one.group) : undefined,
      given: one.reviews.length,
      isOpen: open.has(one.id),
    })),
    reviewersPath: `${path}#progress`,
    rankingPath: path,
  };
}

export const sessionOverview: SessionOverview = async (visit, session) => {
  const jury = await juryOf(visit, session);
  if (jury.applications.length === 0) return null;
  return (
    <>
      <ReviewStageCounts visit={visit} jury={jury} />
      <JuryCards visit={visit} jury={jury} />
    </>
  );
};

/** The sessions at work, and the last one that has scores. None that judges one of the reader's teams. */
async function juriesOf(visit: Visit, call: Call): Promise<JuryOverview[]> {
  const { ctx, lang, viewer } = visit;
  if (!mayWithAny(viewer, officePermissions, 'jury.keep')) return [];
  const barred = await sessionConflicts(ctx, viewer);
  const sessions = (await listSessions(ctx)).filter(
    (one) => one.call.slug === call.slug && !barred.has(one.slug),
  );
  const all = await Promise.all(
    sessions.map(async (one) => ({ ...(await juryOf(visit, one)), title: one.title[lang] })),
  );
  const lastScored = all.find(({ applications }) => applications.some((one) => one.mean !== null));
  return all.filter((one) => !one.isClosed || one === lastScored);
}

export const callOverview: CallOverview = async (visit, call) => {
  const { ctx, lang, viewer } = visit;
  const files = await filesOfCall(ctx, call.slug);
  const byState = Map.groupBy(files, (one) => one.state);
  const stages = groups.map(({ key, tone, states }) => ({
    tone,
    states: states.filter((state) => byState.has(state)),
    label: labelRoundWords[key][lang],
    count: states.flatMap((state) => byState.get(state) ?? []).length,
  }));
  const conflicts = await candidatureConflicts(ctx, viewer);
  const expected = files
    .filter((one) => !conflicts.has(one.slug))
    .flatMap((file) =>
      file.expected.map((one) => ({
        title: file.title[lang],
        path: `/instruction/${file.slug}`,
        due: one.due,
        isCheck: one.act === 'check_completeness',
      })),
    );
  const listPath = callFilesPath(call);
  const lateLink = { href: visit.href(`${listPath}&retard=oui`), label: labelRoundWords.toLate[lang] };
  const cards = (
    <>
      <StageCounts {...{ visit, stages, listPath, expected, lateLink }} />
      {(await juriesOf(visit, call)).map((jury) => (
        <JuryCards key={jury.rankingPath} visit={visit} jury={jury} />
      ))}
    </>
  );
  const decided = stages.slice(-2).reduce((sum, one) => sum + one.count, 0);
  return { undecided: files.length - decided, cards };
};
