// What a sitting's page says first: where it stands, who is there, and each item's result.
import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { mayWithAny } from '#kit/context/viewer.ts';
import { civilDay, formatDay, formatInstant } from '#kit/dates/instant.ts';
import type { PageOptions } from '#kit/ui/page.tsx';
import type { PageAction } from '#kit/ui/page-head.tsx';
import { Card } from '#kit/ui/record/card.tsx';
import type { Stage } from '#kit/ui/record/stages.tsx';
import { QuorumMeter } from '../attendance/quorum.component.tsx';
import { ExpectedPresence } from '../convocations/follow-up.page.tsx';
import type { Convocation } from '../convocations/queries.ts';
import { followSendings } from '../convocations/sendings.queries.ts';
import { convocationPermissions, councilPermissions, recordPermissions } from '../core/permissions.ts';
import { deskTabs, noDate, sittingTones } from '../desks/head.component.tsx';
import { quorumOf } from '../law/quorum.rules.ts';
import { councilWords } from '../model/messages.ts';
import { lastVote, seatOf } from '../model/sitting.rules.ts';
import { sittingIsOver, sittingStates } from '../model/sitting-state.rules.ts';
import type { SittingDeadlines } from '../publication/queries.ts';
import { replayWords } from '../replay/messages.ts';
import { quorumCountNow } from '../sittings/checks.rules.ts';
import { isActingChair } from '../sittings/conduct.rules.ts';
import type { ItemProps, SittingProps } from '../sittings/props.component.ts';
import { addressOf } from '../sittings/request.page.ts';
import { unconvenedMembers } from '../sittings/unconvened.queries.ts';
import { CountBar } from '../votes/count-bar.component.tsx';
import { sittingPageWords } from './messages.ts';

interface Props extends SittingProps {
  readonly convocation: Convocation | null;
  /** Null while the sitting lasts. */
  readonly after: SittingDeadlines | null;
}

function openedAt({ transitions }: Props['sitting']): Date | undefined {
  return transitions.find((one) => one.event === 'open')?.at;
}

export function sittingFrame(props: Props): Pick<PageOptions, 'heading' | 'actions' | 'stages' | 'tabs'> {
  const { visit, sitting, convocation } = props;
  const { lang } = visit;
  const w = inLang(councilWords, lang);
  const { assembly, plannedAt, state, standing, members } = sitting;
  const at = plannedAt ?? openedAt(sitting);
  const when = at ? formatInstant(at, lang) : noDate(sitting, w);
  const fictitious = standing === 'rehearsal' ? w.rehearsal : members === 'fictitious' && w.fictitious;
  return {
    heading: {
      state: (
        <>
          <span class="badge" data-tone={sittingTones[state]}>
            {sittingStates.states[state][lang]}
          </span>{' '}
          {fictitious && <span class="badge">{fictitious}</span>}
        </>
      ),
      lead: [assembly.name, when, convocation?.place].filter(Boolean).join(' · '),
    },
    actions: actionsOf(props),
    stages: stagesOf(props),
    tabs: deskTabs(visit, sitting),
  };
}

/** The first is the dark button. */
function actionsOf({ visit, sitting, after }: Props): PageAction[] {
  const { lang, viewer } = visit;
  const w = inLang(sittingPageWords, lang);
  const { organisationId, openTo } = sitting.assembly;
  const to = (desk: string, label: string): PageAction => ({
    path: addressOf(sitting, desk),
    label,
    main: true,
  });
  const may = (verb: keyof typeof councilPermissions): boolean =>
    mayWithAny(viewer, councilPermissions, verb, organisationId);
  if (sittingIsOver(sitting.state)) {
    const writes = mayWithAny(viewer, recordPermissions, 'minutes.write', organisationId);
    return [
      writes && after?.minutes === 'draft' && to('/proces-verbal', w.write),
      openedAt(sitting) && openTo === 'everybody' && to('/rejeu', replayWords.replay[lang]),
    ];
  }
  const { state, plannedAt } = sitting;
  if (state === 'convened' && plannedAt && civilDay(visit.ctx.now()) < civilDay(plannedAt)) {
    const tabs = deskTabs(visit, sitting);
    const has = (desk: string): boolean => tabs.some(({ path }) => path === addressOf(sitting, desk));
    if (has('/convocation')) return [to('/convocation', w.followReplies)];
    return [has('/ma-convocation') && to('/ma-convocation', w.reply)];
  }
  if (may('presence.note')) return [to('/secretariat', w.record)];
  if (may('chair_desk.keep') || isActingChair(sitting, viewer)) return [to('/bureau', w.chair)];
  return [may('seat.take') && seatOf(sitting, viewer.personId) !== null && to('/ma-place', w.takePart)];
}

const heldStates = {
  drafted: 'to-come',
  convened: 'to-come',
  opened: 'current',
  suspended: 'current',
  closed: 'done',
  cancelled: 'stopped',
} as const;

function stagesOf({ visit: { lang }, sitting, convocation, after }: Props): Stage[] {
  const w = inLang(sittingPageWords, lang);
  const { state, items, plannedAt } = sitting;
  const held = state === 'closed' && !openedAt(sitting) ? 'stopped' : heldStates[state];
  const left = items.filter((item) => ['scheduled', 'under_discussion', 'voting'].includes(item.state));
  const day = openedAt(sitting) ?? plannedAt;
  const isPublished = after?.minutes === 'published';
  const stages: Stage[] = [
    { label: w.convened, detail: convocation && formatDay(convocation.sentAt, lang), state: 'done' },
    {
      label: w.held,
      detail:
        held === 'current'
          ? w.itemsDone(items.length - left.length, items.length)
          : day && formatDay(day, lang),
      state: held,
    },
    {
      label: w.minutes,
      detail: after && (isPublished ? w.published : w.notPublished),
      state: isPublished ? 'done' : held === 'done' ? 'current' : 'to-come',
    },
  ];
  // Minutes of a closed assembly are never published.
  return sitting.assembly.openTo === 'everybody' ? stages : stages.slice(0, 2);
}

/** Until somebody arrives, nobody is missing: the replies for those who prepare the sitting, and the rule for the others. */
export async function quorumCard({ visit, sitting, convocation }: Props): Promise<VNode | null> {
  const { ctx, lang, viewer } = visit;
  const w = inLang(sittingPageWords, lang);
  if (sitting.state === 'cancelled') return null;
  const count = quorumCountNow(sitting);
  const isAhead = convocation !== null && sitting.state === 'convened' && count.present === 0;
  if (isAhead && mayWithAny(viewer, convocationPermissions, 'sitting.prepare', convocation.organisationId)) {
    const newMembers = (await unconvenedMembers(ctx.db, sitting.id)).filter(
      (one) => one.reason === 'new_member',
    );
    const sendings = await followSendings(ctx, convocation.id);
    return <ExpectedPresence visit={visit} sendings={sendings} newMembers={newMembers.length} />;
  }
  const { required } = quorumOf(count);
  return (
    <Card id="quorum" title={w.quorum}>
      {isAhead && required > 1 && convocation.notice !== 'second' ? (
        <p>{w.presentsNeeded(required, count.inOffice)}</p>
      ) : (
        <QuorumMeter lang={lang} sitting={sitting} />
      )}
    </Card>
  );
}

/** The proclaimed count of an item, on its line of the agenda. */
export function ItemCount({ visit: { lang }, item }: Omit<ItemProps, 'sitting'>): VNode | null {
  const vote = lastVote(item);
  if (item.nomination || item.state !== 'voted' || !vote?.proclamation || !vote.count) return null;
  return <CountBar lang={lang} counted={vote.count.counted} />;
}
