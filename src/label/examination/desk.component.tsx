import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Crumb, PageOptions } from '#kit/ui/page.tsx';
import { PageHead, type Tab, Tabs } from '#kit/ui/page-head.tsx';
import type { FileNow } from '../candidatures/progress.queries.ts';
import { ExpectedLine, StateBadge } from '../candidatures/status.component.tsx';
import { labelWords } from '../core/messages.ts';
import { instructionWords } from '../core/office.messages.ts';
import { type DeskRoom, roomsOf } from './desk-tabs.rules.ts';

/** Where a file stands in one word, and whether it is a rehearsal. */
export function FileBadges({ visit, file }: { visit: Visit; file: FileNow }) {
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

interface DeskRoomsProps {
  readonly visit: Visit;
  readonly file: Pick<FileNow, 'slug' | 'state' | 'standing'>;
}

/** The pages of a candidature's review. A past candidature was reviewed elsewhere, and has none. */
export function deskTabs({ visit, file }: DeskRoomsProps): Tab[] {
  if (file.standing === 'historical') return [];
  return roomsOf(file.state).map((room) => ({
    path: places[room](file.slug),
    label: instructionWords[room][visit.lang],
  }));
}

export function DeskRooms(props: DeskRoomsProps): VNode | null {
  const tabs = deskTabs(props);
  return tabs.length > 0 ? <Tabs visit={props.visit} tabs={tabs} /> : null;
}

/** The options of `page` that the review pages of a candidature share. */
export function deskFrame(visit: Visit, file: FileNow, title: string): Omit<PageOptions, 'body'> {
  const { lang } = visit;
  return {
    title,
    heading: {
      kicker: title === file.title[lang] ? instructionWords.title[lang] : file.title[lang],
      details: (
        <p class="row">
          <FileBadges visit={visit} file={file} />
        </p>
      ),
    },
    tabs: deskTabs({ visit, file }),
    crumbs: deskCrumbs(lang, file),
    headers: { 'cache-control': 'private, no-store' },
  };
}

type DeskHeadProps = { readonly visit: Visit; readonly file: FileNow; readonly title: string };

/** The same heading and tabs, for a page that draws them in its body. */
export function DeskHead({ visit, file, title }: DeskHeadProps): VNode {
  return (
    <>
      <PageHead
        visit={visit}
        title={title}
        heading={deskFrame(visit, file, title).heading ?? {}}
        actions={[]}
      />
      <DeskRooms visit={visit} file={file} />
      <ExpectedLine visit={visit} expected={file.expected} />
    </>
  );
}

/** The way from the office’s list to a page of a file’s desk. */
export function deskCrumbs(lang: Lang, file: FileNow): Crumb[] {
  return [
    { path: '/instruction', label: instructionWords.title[lang] },
    { path: `/instruction/${file.slug}`, label: file.title[lang] },
  ];
}
