// What a company reads and answers, the same from a mail's link and from its own pages.
import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { refuse } from '#kit/base/result.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm } from '#kit/fields/field-form.ts';
import { byField, type DeclaredForm } from '#kit/forms/declare-form.tsx';
import type { Button } from '#kit/forms/form-spec.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { TypedText } from '#kit/ui/typed-text.tsx';
import { answerIntroduction, setRefusal } from './answer.actions.ts';
import { senderText } from './mail.messages.ts';
import { asksOutcome, outcomeForm, type SidePage } from './outcome-form.page.ts';
import { companySideWords, requestRefusals, stageNames } from './request.messages.ts';
import { answers, stageOf, type WithSender } from './rules.ts';
import { OutcomeLine, ShowLine, StageTag } from './status.component.tsx';

export interface CompanyPage extends SidePage {
  readonly actorId: string;
  /** The reader's address, which an acceptance gives. */
  readonly email: string;
  readonly refusesAll: boolean;
  readonly maySetRefusal: boolean;
}

type Load<Page> = (visit: Visit) => Promise<Page>;

function answerForm<Page extends CompanyPage>(load: Load<Page>): DeclaredForm<Page> {
  return fieldForm({
    load,
    fields: {
      answer: ask.choice(companySideWords.answer, stageNames, { among: answers }).askedIf(false),
      seen: ask.hidden(),
    },
    form: ({ lang }: Visit, { path, rows, id, email }: Page) => {
      const w = inLang(companySideWords, lang);
      const given = rows.find((row) => row.id === id)?.answer ?? null;
      const buttons: Button[] = [
        { label: w.accept, name: 'answer', value: 'accepted', kind: given ? 'secondary' : undefined },
        { label: w.decline, name: 'answer', value: 'declined', kind: 'secondary' },
      ];
      return {
        path,
        hidden: { act: 'answer', introduction: id, seen: given ?? '' },
        folded: given ? w.changeAnswer : undefined,
        intro: <p class="muted">{given === 'accepted' ? w.declineEffect : w.acceptEffect(email)}</p>,
        button: buttons.filter((one) => one.value !== given),
      };
    },
    mails: { to: 2, atMost: true },
    act: async ({ site }: Visit, page: Page, { values }) => {
      const row = page.rows.find((one) => one.id === page.id);
      if (!row) return refuse('NO_LONGER_OPEN' as const);
      return answerIntroduction(page, site, { ...values, id: row.id, email: page.email });
    },
    refusals: requestRefusals,
    statuses: { ANSWERED_MEANWHILE: 409 },
    reloads: true,
    back: (_: Visit, { path }: Page) => path,
  });
}

function refusalForm<Page extends CompanyPage>(load: Load<Page>): DeclaredForm<Page> {
  return fieldForm({
    load: async (visit: Visit) => {
      const page = await load(visit);
      return found(page.maySetRefusal ? page : null);
    },
    fields: {
      requests: ask
        .choice(companySideWords.preference, {
          refuse: companySideWords.refuseAll,
          take: companySideWords.takeAgain,
        })
        .askedIf(false),
    },
    form: ({ lang }: Visit, { path, refusesAll }: Page) => ({
      path,
      hidden: { act: 'refusal' },
      button: {
        label: companySideWords[refusesAll ? 'takeAgain' : 'refuseAll'][lang],
        name: 'requests',
        value: refusesAll ? 'take' : 'refuse',
        kind: 'secondary',
      },
    }),
    act: (_: Visit, page: Page, { values }) => setRefusal(page, [page.actorId], values.requests === 'refuse'),
    refusals: {},
    back: (_: Visit, { path }: Page) => path,
  });
}

interface Props<Page> {
  readonly visit: Visit;
  readonly thing: Page;
}

export interface CompanyForms<Page> {
  /** The requests, then the choice to refuse all. */
  Requests(props: Props<Page>): VNode;
  postOn(draw: (visit: Visit, page: Page) => Response | Promise<Response>): Screen;
}

export function companyForms<Page extends CompanyPage>(load: Load<Page>): CompanyForms<Page> {
  const [answer, outcome, refusal] = [answerForm(load), outcomeForm('company', load), refusalForm(load)];
  const Request = ({ visit, thing, row }: Props<Page> & { readonly row: WithSender }): VNode => {
    const { lang } = visit;
    const { sender } = row;
    const props = { visit, thing: { ...thing, id: row.id }, about: sender.name };
    const details = [formatDay(row.at, lang), row.isFromTeam && companySideWords.fromTeam[lang]];
    return (
      <li id={`demande-${row.id}`}>
        <div class="introduction-head">
          <h2>{senderText(sender)}</h2>
          <StageTag stage={stageOf(row)} lang={lang} />
        </div>
        <p class="muted">{details.filter(Boolean).join(' · ')}</p>
        <ShowLine show={thing.showOf(row)} slug={row.slug} lang={lang} />
        {row.answer === 'accepted' && (
          <p>
            <a href={`mailto:${sender.email}`}>{sender.email}</a>
          </p>
        )}
        {asksOutcome(thing, row, 'company') && (
          <>
            <OutcomeLine outcome={row.companyOutcome} lang={lang} />
            <outcome.Form {...props} />
          </>
        )}
        <blockquote>
          <TypedText text={sender.message} />
        </blockquote>
        <answer.Form {...props} />
      </li>
    );
  };
  return {
    Requests: (props) => {
      const w = inLang(companySideWords, props.visit.lang);
      const { rows, refusesAll, maySetRefusal } = props.thing;
      return (
        <>
          {rows.length > 0 && (
            <ul class="introductions">
              {rows.map((row) => (
                <Request key={row.id} {...props} row={row} />
              ))}
            </ul>
          )}
          <section class="stack" aria-labelledby="preference">
            <h2 id="preference">{w.preference}</h2>
            <p>{refusesAll ? w.refuses : w.takes}</p>
            {maySetRefusal ? <refusal.Form {...props} /> : <p class="muted">{w.askManager}</p>}
          </section>
        </>
      );
    },
    postOn: (draw) =>
      byField('act', {
        answer: answer.postOn(draw),
        outcome: outcome.postOn(draw),
        refusal: refusal.postOn(draw),
      }),
  };
}
