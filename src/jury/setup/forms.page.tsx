import { addressIn, type Lang } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField, type WithValues } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import { toCsv } from '#kit/formats/csv.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { FormSpec } from '#kit/forms/form-spec.ts';
import type { Mails } from '#kit/forms/mailed.ts';
import { toEachAddress, toOne } from '#kit/forms/mailed.ts';
import { csvDownload } from '#kit/http/answers.ts';
import type { Objection } from '#kit/http/objection.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type CallKind, type JuryCall, jurorPath, juryPath } from '../model/call.rules.ts';
import { gridIn } from '../model/grid.rules.ts';
import { activeJurors, type JurorDetails } from '../model/jury.rules.ts';
import { type Managed, managedCall } from '../panels/access.page.ts';
import type { Invited, PastedAddresses } from '../panels/addresses.rules.ts';
import { employerFields } from '../panels/employer.component.ts';
import { invitedQuery, jurorsField } from '../panels/invitations.component.tsx';
import type { IssuedLink } from '../panels/mail.rules.ts';
import { ifDueChanged, toReassigned, toRemoved } from '../panels/mailed.component.ts';
import { addressRefusals, juryWords } from '../panels/messages.ts';
import { type Settings, type TypedSettings, typedSettings } from '../panels/settings.rules.ts';
import {
  addJurors,
  completeAssignments,
  correctJuror,
  correctSettings,
  handOutLinks,
  type NewJury,
  type OnJuror,
  remind,
  removeJuror,
  type Submission,
  setClosed,
  setUpJury,
} from './actions.ts';
import { linkHeadings } from './export-names.rules.ts';
import { readersFault, settingsField } from './fields.component.ts';
import { setupRefusals, setupWords } from './messages.ts';

/** `jurorId` is set for the forms on a juror's row. */
export interface Shown extends Managed {
  readonly jurorId?: string | undefined;
}

interface ManagerForm<Values, Done> {
  fields(visit: Visit, shown: Shown): FormField<Values>;
  form(lang: Lang, shown: Shown): WithValues<Omit<FormSpec, 'path'>, Values>;
  act(asked: Submission<Values>, visit: Visit): Promise<Result<Done, Objection>>;
  readonly mails?: Mails<[Visit, Shown]>;
  /** The query that confirms it on the jury's page. */
  query?(done: Done): string;
  /** Answered instead of that page. */
  file?(done: Done, visit: Visit): Response;
}

export const managerRefusals = { ...setupRefusals, ...addressRefusals };

export function submissionOf<Values>(
  visit: Visit,
  { call }: Pick<Managed, 'call'>,
  sent: Submitted<Values>,
): Submission<Values> {
  return { ...actionContextOf(visit), ...sent, call };
}

function shownSettings(settings: Settings, call: JuryCall, lang: Lang): TypedSettings {
  return typedSettings({ ...settings, grid: gridIn(settings.grid, call.readyCriteria, lang) });
}

function startingSettings(call: JuryCall, lang: Lang): TypedSettings {
  const { startingGrid: grid, firstRound } = call;
  return grid && !firstRound
    ? shownSettings({ grid, readers: null, dueOn: null }, call, lang)
    : typedSettings(null);
}

const setUp: ManagerForm<NewJury, Invited> = {
  fields: (visit) =>
    ask
      .group({ jurors: jurorsField(visit), settings: settingsField(null) })
      .check((typed) => readersFault(typed.settings, typed.jurors.people.length)),
  form: (lang, { call }) => ({
    values: { settings: startingSettings(call, lang) },
    data: { jury: 'settings' },
    button: juryWords.invite[lang],
  }),
  mails: toEachAddress,
  act: setUpJury,
  query: invitedQuery,
};

const settings: ManagerForm<TypedSettings, null> = {
  fields: (_, shown) => {
    const jury = found(shown.jury);
    return settingsField(jury.panel).check(
      (typed) => typed.readers !== jury.panel.readers && readersFault(typed, activeJurors(jury).length),
    );
  },
  form: (lang, { call, jury }) => ({
    folded: setupWords.correctSettings[lang],
    intro: setupWords.effects[lang].map((text) => <p key={text}>{text}</p>),
    saved: shownSettings(found(jury).panel, call, lang),
    data: { jury: 'settings' },
    button: setupWords.saveSettings[lang],
  }),
  mails: (_, { jury }) => toReassigned(jury, ifDueChanged),
  act: correctSettings,
};

const add: ManagerForm<PastedAddresses, Invited> = {
  fields: (visit) => jurorsField(visit).named('jurors'),
  form: (lang) => ({
    folded: setupWords.addJurors[lang],
    intro: setupWords.addMeans[lang],
    button: juryWords.invite[lang],
  }),
  mails: toEachAddress,
  act: addJurors,
  query: invitedQuery,
};

const remove: ManagerForm<OnJuror & { readonly replacement: PastedAddresses | null }, Invited | null> = {
  fields: (visit) =>
    ask.group({
      juror: ask.hidden(),
      replacement: jurorsField(visit).askedAs(ask.text(setupWords.replacement)).optional().named('jurors'),
    }),
  form: (lang) => ({
    folded: setupWords.remove[lang],
    intro: setupWords.removeMeans[lang],
    button: { label: setupWords.removeNow[lang], kind: 'danger' },
  }),
  mails: toRemoved,
  act: removeJuror,
  query: (invited) => (invited ? invitedQuery(invited) : '?fait=1'),
};

const correct: ManagerForm<OnJuror & JurorDetails, null> = {
  fields: () =>
    ask.group({ juror: ask.hidden(), name: ask.text(setupWords.name).optional(), ...employerFields() }),
  form: (lang, { jury, jurorId }) => ({
    folded: setupWords.correctJuror[lang],
    intro: setupWords.correctMeans[lang],
    saved: found(jury?.jurors.find((one) => one.id === jurorId)),
    button: juryWords.save[lang],
  }),
  mails: (_, { jury }) => toReassigned(jury),
  act: correctJuror,
};

const reminder: ManagerForm<OnJuror, number> = {
  fields: () => ask.group({ juror: ask.hidden() }),
  form: (lang, { jurorId }) => ({
    button: { label: setupWords[jurorId ? 'remind' : 'remindAll'][lang], kind: 'secondary' },
  }),
  mails: (_, { jury, jurorId }) =>
    jurorId ? toOne : jury && { to: activeJurors(jury).length, atMost: true },
  act: remind,
  query: (count) => `?rappels=${count}`,
};

/** Whoever holds a link can score as its juror, so the manager gets them only where no mail can carry them. */
const links: ManagerForm<OnJuror, IssuedLink[]> = {
  fields: () => ask.group({ juror: ask.hidden() }),
  form: (lang, { jurorId }) => ({
    button: { label: setupWords[jurorId ? 'downloadLink' : 'downloadLinks'][lang], kind: 'secondary' },
    data: { turbo: 'false' },
  }),
  act: (asked, { site }) => {
    if (site.mail !== 'none') throw new Stop('FORBIDDEN');
    return handOutLinks(asked);
  },
  file: (issued, { lang, site }) => {
    const heads = linkHeadings.map((one) => one[lang]);
    const rows = issued.map(({ name, email, token }) => [
      name,
      email,
      site.publicUrl + addressIn(lang, jurorPath(token)),
    ]);
    return csvDownload(toCsv(heads, rows), 'liens.csv');
  },
};

type Button = ManagerForm<null, null>;

function button(label: 'close' | 'reopen' | 'assign', act: Button['act']): Button {
  return {
    fields: () => ask.fixed(null),
    form: (lang) => ({ button: { label: setupWords[label][lang], kind: 'secondary' } }),
    act,
  };
}

/** The forms of the jury's page, by the value of their field `act`. */
export function managerForms(kinds: readonly CallKind[]) {
  const declared = <Values, Done>(act: string, one: ManagerForm<Values, Done>): DeclaredForm<Shown> =>
    fieldForm<Shown, string, Done, FormField<Values>>({
      load: async (visit) => ({
        ...(await managedCall(kinds, visit)),
        jurorId: (await hiddenField(visit, 'juror')) || undefined,
      }),
      fields: one.fields,
      mails: one.mails,
      form: ({ lang }, shown) => ({
        ...one.form(lang, shown),
        path: juryPath(shown.call),
        hidden: { act, ...(shown.jurorId && { juror: shown.jurorId }) },
      }),
      act: (visit, shown, sent) => one.act(submissionOf(visit, shown, sent), visit),
      next: (done, visit, { call }) =>
        one.file?.(done, visit) ?? juryPath(call) + (one.query?.(done) ?? '?fait=1'),
      refusals: managerRefusals,
      reloads: true,
      back: (_visit, { call }) => juryPath(call),
    });
  return {
    setUp: declared('setUp', setUp),
    settings: declared('settings', settings),
    add: declared('add', add),
    remove: declared('remove', remove),
    correct: declared('correct', correct),
    links: declared('links', links),
    remind: declared('remind', reminder),
    close: declared(
      'close',
      button('close', (asked) => setClosed(asked, true)),
    ),
    reopen: declared('reopen', {
      ...button('reopen', (asked) => setClosed(asked, false)),
      mails: (_, { jury }) => toReassigned(jury),
    }),
    assign: declared('assign', {
      ...button('assign', completeAssignments),
      mails: (_, { jury }) => toReassigned(jury),
    }),
  };
}

export type ManagerForms = ReturnType<typeof managerForms>;
