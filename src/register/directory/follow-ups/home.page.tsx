// The follow-ups on the workspace's home page, and the address to which their forms are sent.
import type { VNode } from 'preact';
import { contactHref } from '#kit/base/contact-link.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatNumber } from '#kit/base/numbers.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import { byField, type DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { TaskRow, TaskRows } from '#kit/http/home-cards.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { withParameters } from '#kit/lists/query.ts';
import { Icon } from '#kit/ui/icons/icon.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { paged } from '#kit/ui/paged.tsx';
import { readFollowUps, readTeam } from '#register/community/contacts/follow-up.queries.ts';
import type { Colleague, FollowUp } from '#register/community/contacts/follow-up.rules.ts';
import { followUpKeys } from '#register/community/contacts/follow-up-cells.rules.ts';
import { contactWords } from '#register/community/contacts/messages.ts';
import { type Contact, readContacts } from '#register/community/contacts/queries.ts';
import { tablePath } from '#register/team-table/table/change.rules.ts';
import { undoChange } from '#register/team-table/table/undo.actions.ts';
import { switchMorningMail } from './actions.ts';
import { followUpForms, followUpHandlers } from './forms.page.ts';
import { followUpWords } from './messages.ts';
import { findNoteChange, isMorningMailOff, type NoteChange } from './queries.ts';
import { excerpt, followUpsPath, homePath, type View, viewOf, views } from './rules.ts';

const [viewParameter, pageParameter, changeParameter] = ['rappels', 'page-rappels', 'rappel'];
const rowsShown = 8;

/** The list and its page, which a form comes back to. */
function shownList({ url }: Visit): [string, string][] {
  return [...url.searchParams].filter(([name]) => name === viewParameter || name === pageParameter);
}

const formPath = (visit: Visit): string => withParameters(followUpsPath, shownList(visit));

function homeAfter(visit: Visit, changeId: string | null): string {
  const change: [string, string][] = changeId === null ? [] : [[changeParameter, changeId]];
  return withParameters(homePath, [...shownList(visit), ...change]);
}

const forms = followUpForms({ path: formPath, next: homeAfter });

const undoForm: DeclaredForm<{ readonly id: string }> = fieldForm({
  load: async (visit) => {
    const id = await hiddenField(visit, 'id');
    return found((await findNoteChange(visit.ctx, id)) && { id });
  },
  form: (visit, { id }) => ({
    path: formPath(visit),
    hidden: { act: 'undo', id },
    button: { label: followUpWords.undo[visit.lang], kind: 'secondary' },
  }),
  act: (visit, { id }) => undoChange(visit, id),
  refusals: {},
  back: (visit, { id }) => homeAfter(visit, id),
});

const mailForm: DeclaredForm<{ readonly isOff: boolean }> = fieldForm({
  fields: { mail: ask.hidden().check((text) => text !== 'on' && text !== 'off' && 'NOT_OFFERED') },
  load: async ({ ctx, viewer }) => ({ isOff: await isMorningMailOff(ctx, viewer.personId) }),
  form: (visit, { isOff }) => ({
    path: formPath(visit),
    hidden: { act: 'mail', mail: isOff ? 'on' : 'off' },
    button: { label: followUpWords[isOff ? 'startMail' : 'stopMail'][visit.lang], kind: 'quiet' },
  }),
  act: ({ ctx, viewer }, _, { values, once }) =>
    switchMorningMail(ctx, found(viewer.personId), values.mail === 'off', once),
  refusals: {},
  back: (visit) => homeAfter(visit, null),
});

/** POST /territoire/rappels. A refusal draws the home page again. */
export function postFollowUp(showHome: Screen): Screen {
  const home: Screen = (visit) => showHome({ ...visit, address: homePath, path: homePath });
  return byField('act', {
    ...followUpHandlers(forms, home),
    undo: undoForm.postOn(home),
    mail: mailForm.postOn(home),
  });
}

function changeText({ actorName, isAdded, isDone, dueOn }: NoteChange, lang: Lang): string {
  const w = inLang(followUpWords, lang);
  const day = dueOn && formatPartialDate(dueOn, lang);
  if (isAdded) return day ? `${w.logged(actorName)} ${w.nextOn(day)}` : w.logged(actorName);
  return isDone || !day ? w.ticked(actorName) : w.postponed(actorName, day);
}

async function changeNotice(visit: Visit): Promise<VNode | null> {
  const w = inLang(followUpWords, visit.lang);
  const id = visit.url.searchParams.get(changeParameter) ?? '';
  const change = await findNoteChange(visit.ctx, id);
  if (!change) return null;
  if (change.isUndone && change.hasSkipped) return <Notice kind="warning" role="status" text={w.notUndone} />;
  if (change.isUndone) return <Notice kind="success" text={w.undone} />;
  return (
    <Notice kind="success">
      <div class="row">
        <p>{changeText(change, visit.lang)}</p>
        <undoForm.Form visit={visit} thing={{ id }} />
      </div>
    </Notice>
  );
}

/** The note's own contact, or else the main one. */
function ContactLine({
  followUp,
  contacts,
}: {
  followUp: FollowUp;
  contacts: readonly Contact[];
}): VNode | null {
  const contact =
    contacts.find((one) => one.id === followUp.contactId) ??
    contacts.find((one) => one.actorId === followUp.actorId);
  if (!contact) return null;
  const { name, phone, email } = contact;
  const reach = (kind: 'phone' | 'email', text: string): VNode => {
    const href = contactHref(kind, text);
    return href ? <a href={href}>{text}</a> : <span>{text}</span>;
  };
  return (
    <>
      {name && <span>{name}</span>} {phone && reach('phone', phone)} {email && reach('email', email)}
    </>
  );
}

interface ViewsProps {
  readonly visit: Visit;
  readonly byView: ReadonlyMap<View, readonly FollowUp[]>;
  readonly current: View;
}

function Views({ visit, byView, current }: ViewsProps): VNode {
  const { lang } = visit;
  return (
    <>
      {views.map((view) => (
        <a
          key={view}
          href={visit.href(`${homePath}?${viewParameter}=${view}`)}
          aria-current={view === current ? 'true' : undefined}
        >
          {followUpWords[view][lang]} ({formatNumber(byView.get(view)?.length ?? 0, lang)})
        </a>
      ))}
    </>
  );
}

interface RowContext {
  readonly team: readonly Colleague[];
  readonly contacts: readonly Contact[];
  /** The follow-up whose form was just refused. */
  readonly postedId: string;
}

function taskRow(visit: Visit, followUp: FollowUp, { team, contacts, postedId }: RowContext): TaskRow {
  const { lang, viewer } = visit;
  const { id, slug, actorName, body, dueOn, owner } = followUp;
  const form = { visit, thing: { ...followUp, team }, about: `${actorName}, ${excerpt(body, 40)}` };
  return {
    due: dueOn,
    picture: <Icon name="phone" />,
    text: (
      <>
        <a class="follow-up-name" href={visit.href(`/acteurs/${slug}`)}>
          {actorName}
        </a>{' '}
        · {excerpt(body, 240)}
      </>
    ),
    detail: (
      <span class="follow-up-contact">
        <ContactLine followUp={followUp} contacts={contacts} />{' '}
        {owner?.id !== viewer.personId && (
          <span>{followUpWords.givenTo[lang](owner?.name ?? contactWords.wholeTeam[lang])}</span>
        )}
      </span>
    ),
    end: (
      <div class="follow-up-buttons">
        <forms.step.Form {...form} thing={{ ...form.thing, steps: ['done'] }} />
        <details class="menu" name="menu" open={id === postedId}>
          <summary class="tool">
            <Icon name="more" />
            <span class="visually-hidden">{`${followUpWords.more[lang]}, ${form.about}`}</span>
          </summary>
          <div class="follow-up-actions">
            <forms.step.Form {...form} thing={{ ...form.thing, steps: ['tomorrow', 'week'] }} />
            <forms.day.Form {...form} />
            <forms.log.Form {...form} />
          </div>
        </details>
      </div>
    ),
  };
}

const tableOfFollowUps = withParameters(tablePath, [
  [`${followUpKeys.next}-vide`, 'non'],
  ['tri', followUpKeys.next],
  ...['name', followUpKeys.next, followUpKeys.owner, 'contact', 'contact_email', 'contact_phone'].map(
    (id): [string, string] => ['colonne', id],
  ),
]);

/** For a member of the team, in their territory. */
export async function followUpRows(visit: Visit): Promise<TaskRows> {
  const { ctx, lang, viewer, url, site } = visit;
  const w = inLang(followUpWords, lang);
  const today = civilDay(ctx.now());
  const all = await readFollowUps(ctx);
  const byView = Map.groupBy(all, (one) => viewOf(one, viewer.personId, today));
  const view = views.find((one) => one === url.searchParams.get(viewParameter)) ?? 'miens';
  const listed = byView.get(view) ?? [];
  const label = `${w.title}, ${viewer.acting?.organisationName}`;
  const { rows, links } = paged(visit, listed, { label, parameter: pageParameter, size: rowsShown });
  const actorIds = rows.map((one) => one.actorId);
  const [team, contacts] =
    rows.length > 0 ? [await readTeam(ctx), await readContacts(ctx, actorIds)] : [[], []];
  const hasMail = all.length > 0 && site.mail !== 'none';
  const isOff = hasMail && (await isMorningMailOff(ctx, viewer.personId));
  const context = { team, contacts, postedId: await hiddenField(visit, 'id') };
  return {
    rows: rows.map((followUp) => taskRow(visit, followUp, context)),
    notice: await changeNotice(visit),
    foot: all.length > 0 && (
      <>
        {links}
        <div class="follow-up-foot">
          <b>{w.title}</b> <Views visit={visit} byView={byView} current={view} />{' '}
          <a href={visit.href(tableOfFollowUps)}>{w.inTable}</a>
          {hasMail && <mailForm.Form visit={visit} thing={{ isOff }} />}
        </div>
      </>
    ),
  };
}
