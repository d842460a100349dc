import { inLang, type Lang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import { MissingMail } from '#kit/forms/mail-note.tsx';
import { found, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { applicationName, type CallKind, juryPath, shortlistPath } from '../model/call.rules.ts';
import type { Jury } from '../model/jury.rules.ts';
import { juryFrame, managedJury } from '../panels/access.page.ts';
import { juryWords } from '../panels/messages.ts';
import { secondRoundOf, shortlistOf } from '../panels/second-round.queries.ts';
import { AbstentionNotice } from '../ranking/abstentions.component.tsx';
import { rankingWords } from '../ranking/messages.ts';
import { missedText } from '../ranking/pass-mark.component.tsx';
import { type RankedApplication, rank } from '../ranking/ranking.rules.ts';
import { scoreText } from '../ranking/reviews.component.tsx';
import { type SavedShortlist, saveShortlist } from './actions.ts';
import { shortlistRefusals, shortlistWords } from './messages.ts';
import { NotifiedNotice, notifiedQuery } from './notified.component.tsx';
import { type ShortlistAnswers, suggestedIds } from './rules.ts';

interface Shortlisting {
  readonly kind: CallKind;
  readonly jury: Jury;
  /** The undecided applications, as the first round ranks them. */
  readonly open: readonly RankedApplication[];
  readonly shortlist: ReadonlySet<string>;
}

function hintOf({ rank, mean, missed }: RankedApplication, lang: Lang): string {
  const w = inLang(shortlistWords, lang);
  const placing = rank === null ? w.unscored : w.placing(rank, scoreText(mean, lang));
  return missed.length === 0
    ? placing
    : `${placing} ${rankingWords.belowMark[lang]}. ${missedText(missed, lang)}`;
}

function fieldsOf({ site }: Visit, { open, shortlist }: Shortlisting): FormField<ShortlistAnswers> {
  const w = shortlistWords;
  const sendsMail = site.mail !== 'none';
  const audiences = { nobody: w.nobody, added: w.added, all: w.all };
  const notify = ask.choice(w.notify, audiences, { kind: 'radio', hint: w.notifyHint });
  const notifyFirst = ask.choice(w.notify, audiences, {
    kind: 'radio',
    hint: w.notifyHint,
    among: ['nobody', 'all'],
  });
  const ticked = ask.several(
    w.applications,
    open,
    (row, lang) => ({
      value: row.application.id,
      label: applicationName(row.application),
      hint: hintOf(row, lang),
    }),
    { hint: shortlist.size === 0 ? w.firstHint : w.laterHint },
  );
  return ask.group<ShortlistAnswers>({
    best: ask.integer(w.best, { min: 1, hint: w.bestHint }).optional(),
    ids: ticked
      .ifBlank([])
      .map<readonly string[]>(
        (rows) => rows.map((row) => row.application.id),
        (ids) => open.filter((row) => ids.includes(row.application.id)),
      )
      .named('application'),
    notify: (shortlist.size === 0 ? notifyFirst : notify).ifBlank('nobody').askedIf(sendsMail),
    message: ask
      .long(w.message, { hint: w.messageHint, lines: 4, max: 2000 })
      .optional()
      .when('notify', ['added', 'all'])
      .askedIf(sendsMail),
  });
}

/** GET and POST /jurys/:kind/:call/second-tour */
export function shortlistScreens(kinds: readonly CallKind[]): Record<'show' | 'post', Screen> {
  const load = async (visit: Visit): Promise<Shortlisting> => {
    const jury = await managedJury(kinds, visit);
    if (jury.call.firstRound) throw new Stop('NOT_FOUND');
    const open = rank(jury).filter((row) => row.application.isOpen);
    const kind = found(kinds.find((one) => one.key === jury.call.kind));
    return { kind, jury, open, shortlist: await shortlistOf(visit.ctx, jury.call) };
  };
  const { Form, postOn } = fieldForm<Shortlisting, string, SavedShortlist, FormField<ShortlistAnswers>>({
    load,
    fields: fieldsOf,
    form: ({ lang }, { jury, open, shortlist }) => ({
      path: shortlistPath(jury.call),
      values: { notify: 'nobody', ids: suggestedIds(open) },
      saved: shortlist.size === 0 ? null : { ids: [...shortlist] },
      button: shortlistWords.save[lang],
    }),
    mails: async (visit, { kind, jury, open }) => ({
      to: await kind.countApplicants(
        visit,
        jury.call,
        open.map((row) => row.application.id),
      ),
      atMost: true,
      when: { fr: 'Si vous prévenez les candidats', en: 'If you tell the applicants' },
    }),
    act: (visit, { kind, jury }, sent) => saveShortlist(actionContextOf(visit), kind, jury.call, sent),
    refusals: shortlistRefusals,
    next: ({ needsJury, notified }, _, { jury: { call } }) =>
      (needsJury ? juryPath(secondRoundOf(call)) : shortlistPath(call)) + notifiedQuery(notified),
    back: (_, { jury }) => shortlistPath(jury.call),
  });
  const draw = (visit: Visit, loaded: Shortlisting): Response => {
    const { lang } = visit;
    const w = inLang(shortlistWords, lang);
    const { jury, open, shortlist } = loaded;
    const { call } = jury;
    const count = jury.applications.filter((one) => shortlist.has(one.id)).length;
    const isScoring = !jury.panel.closedAt && open.some((row) => row.reviews.length < row.assigned);
    return page(visit, {
      ...juryFrame(visit, { call, jury }),
      title: juryWords.secondRound[lang],
      heading: { lead: shortlist.size === 0 ? w.lead : w.count(count) },
      actions: [
        shortlist.size > 0 && { path: juryPath(secondRoundOf(call)), label: juryWords.secondJury[lang] },
      ],
      body: (
        <>
          <NotifiedNotice visit={visit} />
          <MissingMail visit={visit} />
          {isScoring && <Notice kind="warning" text={w.stillScoring} />}
          <AbstentionNotice visit={visit} call={call} rows={open} />
          {open.length === 0 ? <p class="muted">{w.nothingOpen}</p> : <Form visit={visit} thing={loaded} />}
        </>
      ),
    });
  };
  return { show: async (visit) => draw(visit, await load(visit)), post: postOn(draw) };
}
