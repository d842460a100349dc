import { addressIn, inLang, type Lang } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { toCsv } from '#kit/formats/csv.ts';
import { type DeclaredForm, declareForm, type Sent } from '#kit/forms/declare-form.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import type { FormSpec } from '#kit/forms/form-spec.ts';
import { choicesOf, type Question } from '#kit/forms/questions.tsx';
import { csvDownload } from '#kit/http/answers.ts';
import type { Objection } from '#kit/http/objection.ts';
import { found, Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type CallKind, jurorPath, juryPath } from '../model/call.rules.ts';
import { activeJurors } from '../model/jury.rules.ts';
import { type Managed, managedCall } from '../panels/access.page.ts';
import type { Invited } from '../panels/addresses.rules.ts';
import { invitedQuery, jurorsQuestion, readInvitees } from '../panels/invitations.component.tsx';
import type { IssuedLink } from '../panels/mail.rules.ts';
import { addressRefusals, juryWords, sirenRefusal } from '../panels/messages.ts';
import { criterionRows, readSettings, type Settings, settingsValues } from '../panels/settings.rules.ts';
import {
  addJurors,
  completeAssignments,
  correctJuror,
  correctSettings,
  handOutLinks,
  remind,
  removeJuror,
  type Submission,
  setClosed,
  setUpJury,
} from './actions.ts';
import { linkHeadings } from './export-names.rules.ts';
import { setupRefusals, setupWords } from './messages.ts';

/** `jurorId` is set for the forms on a juror's row. */
export interface Shown extends Managed {
  readonly jurorId?: string | undefined;
}

interface ManagerForm<Done> {
  form(lang: Lang, shown: Shown): Omit<FormSpec, 'path'>;
  act(asked: Submission, visit: Visit): Promise<Result<Done, Objection>>;
  /** The query that confirms it on the jury's page. */
  query?(done: Done): string;
  /** Answered instead of that page. */
  file?(done: Done, visit: Visit): Response;
}

export const managerRefusals = { ...setupRefusals, ...addressRefusals, ...sirenRefusal };

export function submissionOf(visit: Visit, { call }: Pick<Managed, 'call'>, sent: Sent): Submission {
  return { ...actionContextOf(visit), call, sent };
}

function settingsQuestions(lang: Lang, before: Settings | null): Question[] {
  const w = inLang(setupWords, lang);
  const criterion: Question[] = [
    { kind: 'text', name: 'name', label: w.criterionName },
    { kind: 'number', name: 'weight', label: w.weight, width: 'short', optional: true },
    { kind: 'text', name: 'guidance', label: w.guidance, optional: true },
  ];
  const rows: Question = {
    kind: 'rows',
    name: 'criterion',
    label: w.criterion,
    more: w.addCriterion,
    most: criterionRows(before),
    questions: criterion,
  };
  const lowest = choicesOf({ '0': '0', '1': '1' });
  const scoring: Question[] = [
    { kind: 'choice', name: 'scaleMin', label: w.scaleMin, choices: lowest, prompt: false, width: 'short' },
    { kind: 'number', name: 'scaleMax', label: w.scaleMax, width: 'short' },
    {
      kind: 'radio',
      name: 'sharing',
      label: w.sharing,
      choices: choicesOf({ all: w.all, spread: w.spread }),
    },
    {
      kind: 'number',
      name: 'readers',
      label: w.readers,
      width: 'short',
      when: { name: 'sharing', is: ['spread'] },
    },
    { kind: 'day', name: 'dueOn', label: w.dueOn, hint: w.dueOnHint, optional: true },
  ];
  return [
    { kind: 'section', name: 'criteria', label: w.criteria, hint: w.weightsHint, questions: [rows] },
    { kind: 'section', name: 'scoring', label: w.scoring, questions: scoring },
  ];
}

/** Only what changed is checked against today and the number of jurors. */
function checkedSettings(
  read: FormReader<string>,
  today: string,
  jurors: number,
  before: Settings | null,
): Settings {
  const settings = readSettings(read, before);
  const { readers, dueOn } = settings;
  if (readers !== null && readers !== before?.readers && readers > jurors && read.sound('jurors'))
    read.object('readers', 'READERS_ABOVE_JURORS', { text: String(jurors) });
  if (dueOn !== null && dueOn !== before?.dueOn && dueOn < today) read.object('dueOn', 'DUE_PAST');
  return settings;
}

const setUp: ManagerForm<Invited> = {
  form: (lang) => ({
    questions: [jurorsQuestion(lang), ...settingsQuestions(lang, null)],
    values: { scaleMin: '0', scaleMax: '5', sharing: 'all', readers: '2' },
    data: { jury: 'settings' },
    button: juryWords.invite[lang],
  }),
  act: async (asked, visit) => {
    const read = new FormReader<string>(asked.sent.form);
    const pasted = await readInvitees(visit, read);
    const settings = read.result(checkedSettings(read, asked.today, pasted.people.length, null));
    return settings.ok ? setUpJury(asked, settings.value, pasted) : settings;
  },
  query: invitedQuery,
};

const settings: ManagerForm<null> = {
  form: (lang, { jury }) => ({
    folded: setupWords.correctSettings[lang],
    questions: [
      ...setupWords.effects[lang].map(
        (label, rank): Question => ({ kind: 'note', name: `effect-${rank}`, label }),
      ),
      ...settingsQuestions(lang, found(jury).panel),
    ],
    saved: settingsValues(found(jury).panel),
    data: { jury: 'settings' },
    button: setupWords.saveSettings[lang],
  }),
  act: (asked) =>
    correctSettings(asked, (jury) => {
      const read = new FormReader<string>(asked.sent.form);
      return read.result(checkedSettings(read, asked.today, activeJurors(jury).length, jury.panel));
    }),
};

const add: ManagerForm<Invited> = {
  form: (lang) => ({
    folded: setupWords.addJurors[lang],
    intro: setupWords.addMeans[lang],
    questions: [jurorsQuestion(lang)],
    button: juryWords.invite[lang],
  }),
  act: async (asked, visit) => {
    const read = new FormReader<string>(asked.sent.form);
    const pasted = read.result(await readInvitees(visit, read));
    return pasted.ok ? addJurors(asked, pasted.value) : pasted;
  },
  query: invitedQuery,
};

const remove: ManagerForm<Invited | null> = {
  form: (lang) => ({
    folded: setupWords.remove[lang],
    intro: setupWords.removeMeans[lang],
    questions: [{ kind: 'text', name: 'jurors', label: setupWords.replacement[lang], optional: true }],
    button: { label: setupWords.removeNow[lang], kind: 'danger' },
  }),
  act: async (asked, visit) => {
    const read = new FormReader<string>(asked.sent.form);
    const pasted = read.result(read.has('jurors') ? await readInvitees(visit, read) : null);
    return pasted.ok ? removeJuror(asked, pasted.value) : pasted;
  },
  query: (invited) => (invited ? invitedQuery(invited) : '?fait=1'),
};

const correct: ManagerForm<null> = {
  form: (lang, { jury, jurorId }) => {
    const { name, organisation, siren } = found(jury?.jurors.find((one) => one.id === jurorId));
    return {
      folded: setupWords.correctJuror[lang],
      intro: setupWords.correctMeans[lang],
      questions: [
        { kind: 'text', name: 'name', label: setupWords.name[lang], optional: true },
        { kind: 'text', name: 'organisation', label: juryWords.organisation[lang], optional: true },
        { kind: 'text', name: 'siren', label: juryWords.siren[lang], width: 'medium', optional: true },
      ],
      saved: { name, organisation, siren },
      button: juryWords.save[lang],
    };
  },
  act: correctJuror,
};

const reminder: ManagerForm<number> = {
  form: (lang, { jurorId }) => ({
    button: { label: setupWords[jurorId ? 'remind' : 'remindAll'][lang], kind: 'secondary' },
  }),
  act: remind,
  query: (count) => `?rappels=${count}`,
};

/** Whoever holds a link can score as its juror, so the manager gets them only where no mail can carry them. */
const links: ManagerForm<IssuedLink[]> = {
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

function button(label: 'close' | 'reopen' | 'assign', act: ManagerForm<null>['act']): ManagerForm<null> {
  return { form: (lang) => ({ button: { label: setupWords[label][lang], kind: 'secondary' } }), act };
}

/** The forms of the jury's page, by the value of their field `act`. */
export function managerForms(kinds: readonly CallKind[]) {
  const declared = <Done>(act: string, one: ManagerForm<Done>): DeclaredForm<Shown> =>
    declareForm<Shown, string, Done>({
      load: async (visit) => ({
        ...(await managedCall(kinds, visit)),
        jurorId: (await visit.form()).text('juror') || undefined,
      }),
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
    reopen: declared(
      'reopen',
      button('reopen', (asked) => setClosed(asked, false)),
    ),
    assign: declared('assign', button('assign', completeAssignments)),
  };
}

export type ManagerForms = ReturnType<typeof managerForms>;
