import type { ComponentChildren, VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import { redirect } from '#kit/http/answers.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { page } from '#kit/ui/page.tsx';
import { PresenceCodeDesk } from '../attendance/own-presence.component.tsx';
import { BulkPresence, filterOf, GroupPresence, PresenceTable } from '../attendance/presence.component.tsx';
import { findPresenceCode } from '../attendance/queries.ts';
import { readExcused } from '../minutes/full-record.queries.ts';
import type { Refused } from '../model/refusals.rules.ts';
import type { SittingNow } from '../model/sitting.rules.ts';
import { sittingIsOver } from '../model/sitting-state.rules.ts';
import { RolesToRecord } from '../nominations/roles.component.tsx';
import { findRolesToRecord } from '../nominations/roles.queries.ts';
import { keepsBothDesks, RefusalNotice } from '../sittings/act-button.component.tsx';
import { isActingChair } from '../sittings/conduct.rules.ts';
import { deskWords } from '../sittings/desk.messages.ts';
import { withNames } from '../sittings/names.page.ts';
import {
  addressOf,
  deskOf,
  followedSittingOf,
  liveOf,
  ownSittingOf,
  sittingCrumbs,
} from '../sittings/request.page.ts';
import { ChairPanel, chairChoiceOf } from './chair-form.page.tsx';
import { Conduct } from './conduct.component.tsx';
import { itemToEnter, LastResult, NextWithoutCount, VoteEntry } from './enter-vote.page.tsx';
import { DeskLinks, SittingHead } from './head.component.tsx';

interface DeskContent {
  readonly title: string;
  readonly lead: string;
  readonly refusals: readonly Refused[];
  readonly status: number;
  readonly body: ComponentChildren;
}

/** A desk's page: the sitting's head, the links to its other desks, the refusals of the last action, then `body`. */
export function deskPage(visit: Visit, sitting: SittingNow, content: DeskContent): Response {
  const { title, lead, refusals, status, body } = content;
  return page(visit, {
    title,
    status,
    live: liveOf(sitting),
    crumbs: sittingCrumbs(visit, sitting),
    body: (
      <>
        <SittingHead visit={visit} sitting={sitting} title={title} />
        <p class="lead">{lead}</p>
        <DeskLinks visit={visit} sitting={sitting} />
        <RefusalNotice lang={visit.lang} refusals={refusals} />
        {body}
      </>
    ),
  });
}

/** GET /conseil/seances/:slug/bureau: the president runs the sitting; buttons come from the tables of states. */
export const showChairDesk: Screen = async (visit) =>
  drawChairDesk(visit, await ownSittingOf(visit, 'chair_desk.open'), [], 200);

/** The chair's desk, with the refusals of the act that led here, if any. */
export async function drawChairDesk(
  from: Visit,
  stored: SittingNow,
  refusals: readonly Refused[],
  status: number,
): Promise<Response> {
  const sitting = await withNames(from, stored);
  // A refused act is shown on the desk: its links lead to the desk, not to the address of the act.
  const visit = { ...from, path: addressOf(sitting, '/bureau') };
  const w = inLang(deskWords, visit.lang);
  return deskPage(visit, sitting, {
    title: w.chairTitle,
    lead: w.chairLead,
    refusals,
    status,
    body: <Conduct visit={visit} sitting={sitting} />,
  });
}

/** GET /conseil/seances/:slug/secretariat?groupe=1: who is there, and the agenda as far as the secretariat may run it. */
export const showSecretariat: Screen = async (visit) =>
  drawSecretariat(visit, await ownSittingOf(visit, 'presence.note'), [], 200);

/** The secretariat's desk, with the refusals of the act that led here, if any. */
export async function drawSecretariat(
  from: Visit,
  stored: SittingNow,
  refusals: readonly Refused[],
  status: number,
): Promise<Response> {
  const visit = { ...from, path: addressOf(stored, '/secretariat') };
  const [sitting, code, excused, roles] = await Promise.all([
    withNames(from, stored),
    findPresenceCode(visit.ctx, stored.id),
    readExcused(visit.ctx.db, stored.id),
    findRolesToRecord(visit.ctx, stored),
  ]);
  const choice = await chairChoiceOf(visit, sitting, true);
  const toEnter = itemToEnter(visit, sitting);
  const isAttendanceFirst = sitting.state === 'convened';
  const attendance = <Attendance visit={visit} sitting={sitting} excused={excused} code={code} />;
  const w = inLang(deskWords, visit.lang);
  return page(visit, {
    title: w.secretariatTitle,
    status,
    live: liveOf(sitting),
    crumbs: sittingCrumbs(visit, sitting),
    body: (
      <>
        <div class="clerk-head">
          <SittingHead visit={visit} sitting={sitting} title={w.secretariatTitle} />
          <DeskLinks visit={visit} sitting={sitting} />
        </div>
        <RefusalNotice lang={visit.lang} refusals={refusals} />
        <div class="clerk-desk">
          {isAttendanceFirst && attendance}
          <div class="stack" id="desk-meeting">
            <LastResult visit={visit} sitting={sitting} />
            <RolesToRecord visit={visit} roles={roles} />
            {toEnter ? (
              <VoteEntry visit={visit} sitting={sitting} item={toEnter} />
            ) : (
              <NextWithoutCount visit={visit} sitting={sitting} />
            )}
            <ChairPanel visit={visit} choice={choice} />
            <Conduct visit={visit} sitting={sitting} hasVoteForm={toEnter !== null} foldsAgenda />
          </div>
          {!isAttendanceFirst && attendance}
        </div>
      </>
    ),
  });
}

interface AttendanceProps {
  readonly visit: Visit;
  readonly sitting: SittingNow;
  readonly excused: ReadonlySet<string>;
  readonly code: string | null;
}

function Attendance({ visit, sitting, excused, code }: AttendanceProps): VNode {
  const isOver = sittingIsOver(sitting.state);
  return (
    <section class="stack" data-gap="small" id="desk-attendance" aria-labelledby="presences">
      <h2 id="presences">{deskWords.presence[visit.lang]}</h2>
      {!isOver && <GroupPresence visit={visit} sitting={sitting} />}
      <PresenceTable visit={visit} sitting={sitting} group={groupShown(visit, sitting)} excused={excused}>
        <GroupFilter visit={visit} sitting={sitting} />
      </PresenceTable>
      {sitting.standing === 'rehearsal' && !isOver && <BulkPresence visit={visit} sitting={sitting} />}
      <PresenceCodeDesk visit={visit} sitting={sitting} code={code} />
    </section>
  );
}

function GroupFilter({ visit, sitting }: { visit: Visit; sitting: SittingNow }) {
  const w = inLang(deskWords, visit.lang);
  const shown = groupShown(visit, sitting);
  const choices = [
    { rank: null, label: w.allGroups },
    ...sitting.groups.map((group) => ({ rank: group.rank, label: group.name })),
  ];
  return (
    <nav aria-label={w.filter}>
      <ul class="row">
        {choices.map((choice) => (
          <li key={choice.label}>
            <a
              href={visit.href(visit.path + filterOf(choice.rank))}
              aria-current={choice.rank === shown ? 'true' : undefined}
            >
              {choice.label}
            </a>
          </li>
        ))}
      </ul>
    </nav>
  );
}

/** The group that the address asks for; a group that does not exist shows all. */
export function groupShown(visit: Visit, sitting: SittingNow): number | null {
  const asked = Number(visit.url.searchParams.get('groupe'));
  return sitting.groups.find((group) => group.rank === asked)?.rank ?? null;
}

/**
 * After an act from a desk: back to that desk, or the same desk with every refusal. Sent twice, an act is simply done.
 * The desk is the one of the role: the president's, else the secretariat's.
 */
export async function answerAct(visit: Visit, done: Result<unknown, Refused>): Promise<Response> {
  const query = new URLSearchParams(visit.url.search);
  const fromSecretariat = query.get('depuis') === 'secretariat' && keepsBothDesks(visit.viewer);
  const chair = deskOf(visit) === '/bureau' && !fromSecretariat;
  query.delete('depuis');
  if (done.ok || done.refusals.every((one) => one.code === 'ALREADY_DONE')) {
    const slug = visit.params['slug'] ?? '';
    // A member who chaired one item only goes back to their seat.
    if (
      visit.viewer.acting?.role === 'council_member' &&
      !isActingChair(await followedSittingOf(visit), visit.viewer)
    )
      return redirect(visit, addressOf({ slug }, '/ma-place'));
    return redirect(
      visit,
      addressOf({ slug }, chair ? '/bureau' : '/secretariat') + (query.size > 0 ? `?${query}` : ''),
    );
  }
  const sitting = await followedSittingOf(visit);
  if (sitting.assembly.organisationId !== visit.viewer.acting?.organisationId) throw new Stop('NOT_FOUND');
  return chair
    ? drawChairDesk(visit, sitting, done.refusals, 422)
    : drawSecretariat(visit, sitting, done.refusals, 422);
}
