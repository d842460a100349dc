import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatDayOfYear } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Crumb, PageOptions } from '#kit/ui/page.tsx';
import type { Tab } from '#kit/ui/page-head.tsx';
import { Card } from '#kit/ui/record/card.tsx';
import type { Stage } from '#kit/ui/record/stages.tsx';
import { labelWords } from '../../core/messages.ts';
import { instructionWords } from '../../core/office.messages.ts';
import { checkRooms, type DeskRoom, firstCheckRoom, roomsOf } from './desk-tabs.rules.ts';
import type { Expectation } from './expected-now.rules.ts';
import { candidatureHistory, type RecordedStep } from './history.queries.ts';
import { expectedSentence, expectedWords } from './progress.messages.ts';
import type { FileNow } from './progress.queries.ts';
import { stageWords } from './stages.messages.ts';
import { reviewStages } from './stages.rules.ts';
import { StateBadge } from './status.component.tsx';

type ShownFile = Pick<FileNow, 'id' | 'slug' | 'title' | 'state' | 'standing' | 'label'> &
  Partial<Pick<FileNow, 'open' | 'expected'>>;

/** Where a file stands in one word, and whether it is a rehearsal. */
export function FileBadges({ visit, file }: { visit: Visit; file: ShownFile }) {
  return (
    <>
      <StateBadge visit={visit} candidature={file} />
      {file.standing === 'rehearsal' && (
        <>
          {' '}
          <span class="badge" data-tone="warning">
            {labelWords.rehearsalBadge[visit.lang]}
          </span>
        </>
      )}
    </>
  );
}

const places: Readonly<Record<DeskRoom, (slug: string) => string>> = {
  desk: (slug) => `/instruction/${slug}`,
  completeness: (slug) => `/instruction/${slug}/completude`,
  requests: (slug) => `/instruction/${slug}/demandes`,
  waivers: (slug) => `/instruction/${slug}/dispenses`,
  visits: (slug) => `/instruction/${slug}/visites`,
  proposal: (slug) => `/instruction/${slug}/presentation`,
  decision: (slug) => `/decisions/${slug}`,
  audit: (slug) => `/instruction/${slug}/audit`,
  label: (slug) => `/instruction/${slug}/label`,
};

/** A past candidature was reviewed elsewhere, and has no tabs. */
function deskTabs(visit: Visit, { slug, state, standing, open }: ShownFile, current: DeskRoom): Tab[] {
  if (standing === 'historical') return [];
  const w = inLang(instructionWords, visit.lang);
  return roomsOf(state).flatMap((room): Tab[] => {
    const path = places[room](slug);
    if (!checkRooms.includes(room)) return [{ path, label: w[room], current: room === current }];
    if (room !== firstCheckRoom(state)) return [];
    return [{ path, label: w.checks, count: open, current: checkRooms.includes(current) }];
  });
}

function awaitedText({ by, due, days }: Expectation, lang: Lang): string {
  const w = inLang(stageWords, lang);
  if (due === null || days === null) return w.awaits[by];
  return `${w.awaits[by]}, ${days < 0 ? w.late(-days) : w.due(formatDayOfYear(due, lang))}`;
}

export function deskStages(
  lang: Lang,
  file: ShownFile,
  steps: readonly RecordedStep[],
  awaited?: string | null,
): Stage[] {
  if (file.standing === 'historical' || !steps.some(({ event }) => event === 'deposited')) return [];
  const [next] = file.expected ?? [];
  return reviewStages(file.state, steps, file.label.isGrantedRenewal).map(({ key, state, at }) => ({
    label: stageWords[key][lang],
    state,
    detail: state === 'current' ? (awaited ?? (next && awaitedText(next, lang))) : at && formatDay(at, lang),
  }));
}

export async function recordedSteps({ ctx }: Visit, candidatureId: string): Promise<RecordedStep[]> {
  return (await candidatureHistory(ctx, candidatureId)).flatMap((one) =>
    one.kind === 'known' ? one.step : [],
  );
}

export function NextStep({ lang, file }: { readonly lang: Lang; readonly file: ShownFile }): VNode {
  const sentences = (file.expected ?? []).map((one) => expectedSentence(one, lang));
  return <>{sentences.join(' ') || expectedWords.nothing[lang]}</>;
}

function CheckPages({ visit, file, current }: { visit: Visit; file: ShownFile; current: DeskRoom }): VNode {
  const w = inLang(instructionWords, visit.lang);
  const rooms = roomsOf(file.state).filter((room) => checkRooms.includes(room));
  return (
    <>
      <Card>
        <nav class="side-links" aria-label={w.checks}>
          {rooms.map((room) => (
            <a
              key={room}
              href={visit.href(places[room](file.slug))}
              aria-current={room === current || undefined}
            >
              {w[room]}
            </a>
          ))}
        </nav>
      </Card>
      <Card title={w.expected}>
        <p>
          <NextStep lang={visit.lang} file={file} />
        </p>
      </Card>
    </>
  );
}

interface FrameOptions {
  /** If the page has already read them. */
  readonly steps?: readonly RecordedStep[];
  /** Said under the current stage, where the page knows more than who is awaited. */
  readonly awaited?: string | null | undefined;
}

/** The options of `page` that the review pages of a candidature share. */
export async function deskFrame(
  visit: Visit,
  file: ShownFile,
  room: DeskRoom,
  { steps, awaited }: FrameOptions = {},
): Promise<Omit<PageOptions, 'body'>> {
  const { lang } = visit;
  const name = file.title[lang];
  // The example has its own badge.
  const badges = visit.site.example ? (
    <StateBadge visit={visit} candidature={file} />
  ) : (
    <FileBadges visit={visit} file={file} />
  );
  return {
    title: room === 'desk' ? name : `${instructionWords[room][lang]} · ${name}`,
    heading: { text: name, state: badges },
    stages: deskStages(lang, file, steps ?? (await recordedSteps(visit, file.id)), awaited),
    tabs: deskTabs(visit, file, room),
    side: checkRooms.includes(room) && <CheckPages visit={visit} file={file} current={room} />,
    crumbs: deskCrumbs(lang, file).slice(0, 1),
    headers: { 'cache-control': 'private, no-store' },
  };
}

/** The same for one request or one visit, which has its own title. */
export async function deskItemFrame(
  visit: Visit,
  file: ShownFile,
  room: DeskRoom,
  title: string,
): Promise<Omit<PageOptions, 'body'>> {
  const list = { path: places[room](file.slug), label: instructionWords[room][visit.lang] };
  const crumbs = [...deskCrumbs(visit.lang, file), list];
  return { ...(await deskFrame(visit, file, room)), title, heading: {}, crumbs };
}

/** The way from the office’s list to a page of a file’s desk. */
export function deskCrumbs(lang: Lang, file: ShownFile): Crumb[] {
  return [
    { path: '/instruction', label: instructionWords.title[lang] },
    { path: `/instruction/${file.slug}`, label: file.title[lang] },
  ];
}
