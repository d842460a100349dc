// What happened lately, in the first page's side column.
import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { scopeKindOfMandate } from '#kit/context/scope.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { civilDay, formatDay } from '#kit/dates/instant.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Icon } from '#kit/ui/icons/icon.tsx';
import { Activity, type ActivityEntry } from '#kit/ui/record/activity.tsx';
import { Card } from '#kit/ui/record/card.tsx';
import { changesShown } from './changes.queries.ts';
import type { HomeProps } from './home.component.ts';
import { workspaceWords } from './messages.ts';
import { distinctLinks } from './tasks.rules.ts';

const happeningsShown = 6;
const decisionsShown = 5;

export function Recent({ visit, homes }: HomeProps): VNode {
  const { lang, href } = visit;
  const w = inLang(workspaceWords, lang);
  const decisions = latest(distinctLinks(homes.flatMap((one) => one.decisions)), decisionsShown).map(
    ({ path, label, day }) => ({ day, text: <a href={href(path)}>{label[lang]}</a> }),
  );
  const isTeam = homes.some((one) => scopeKindOfMandate(one.mandate) === 'territory');
  const lists = [
    ['communaute', isTeam ? w.community : w.received, happeningEntries({ visit, homes })],
    ['decisions', w.decisions, decisions],
    ['activite', w.changes, changeEntries({ visit, homes })],
  ] as const;
  const shown = lists.filter(([, , entries]) => entries.length > 0);
  return (
    <>
      {shown.map(([id, title, entries]) => (
        <Card key={id} id={id} title={title}>
          <div class="home-recent">
            <Activity
              lang={lang}
              entries={entries.map((one) => ({ when: nearDay(visit, one.day), ...one }))}
            />
          </div>
        </Card>
      ))}
      {shown.length === 0 && homes.some((one) => one.changes) && (
        <Card id="activite" title={w.changes}>
          <p class="muted">{w.noChange}</p>
        </Card>
      )}
    </>
  );
}

function latest<T extends { readonly day: string }>(all: readonly T[], count: number): T[] {
  return all.toSorted((a, b) => b.day.localeCompare(a.day)).slice(0, count);
}

function nearDay({ ctx, lang }: Visit, day: string): string | undefined {
  const today = civilDay(ctx.now());
  if (day === today) return workspaceWords.today[lang];
  return day === addDays(today, -1) ? workspaceWords.yesterday[lang] : undefined;
}

function happeningEntries({ visit: { ctx, lang, href }, homes }: HomeProps): ActivityEntry[] {
  const all = homes.flatMap((one) => one.happenings).filter((one) => one.day <= civilDay(ctx.now()));
  const distinct = new Map(all.map((one) => [`${one.path} ${one.name?.fr} ${one.label.fr}`, one]));
  return latest([...distinct.values()], happeningsShown).map(({ path, name, label, day, icon }) => ({
    day,
    picture: <Icon name={icon} />,
    text: (
      <a href={href(path)}>
        {name && <b>{name[lang]}</b>} {label[lang]}
      </a>
    ),
  }));
}

/** The same change, made several times by one person, is listed once. */
function changeEntries({ visit, homes }: HomeProps): ActivityEntry[] {
  const { lang, href } = visit;
  const changes = homes
    .flatMap((one) => one.changes ?? [])
    .sort((a, b) => Number(b.seq - a.seq))
    .map((one) => ({
      ...one,
      name: typeof one.subjectName === 'string' ? one.subjectName : one.subjectName?.[lang],
    }));
  return [...Map.groupBy(changes, (one) => `${one.path} ${one.label.fr} ${one.name} ${one.author}`).values()]
    .flatMap((same) => same.slice(0, 1))
    .slice(0, changesShown)
    .map(({ path, label, name, author, at }) => ({
      day: civilDay(at),
      when: [nearDay(visit, civilDay(at)) ?? formatDay(at, lang), author].filter(Boolean).join(' · '),
      text: (
        <a href={href(path)}>
          {label[lang]}
          {name && (
            <>
              {' '}
              · <b>{name}</b>
            </>
          )}
        </a>
      ),
    }));
}
