// The page behind the link that is mailed before a need lapses. Opening it changes nothing.
import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { DeclaredForm } from '#kit/forms/declare-form.tsx';
import { Stop } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { page } from '#kit/ui/page.tsx';
import { needNames } from '#register/actors/needs/need.rules.ts';
import { answerByLink, type LinkAnswer, possibleAnswers } from './link.actions.ts';
import { findNeedLink, type NeedLink } from './link.queries.ts';
import { NeedSummary } from './list.component.tsx';
import { needLinkWords } from './messages.ts';

async function loadLink({ ctx, params }: Visit): Promise<NeedLink> {
  const link = await findNeedLink(ctx, params['token'] ?? '');
  if (link === null) throw new Stop('NOT_FOUND', needLinkWords.unknown);
  return link;
}

interface AskedNeed {
  readonly contactId: string;
  readonly kind: string;
  readonly answers: readonly LinkAnswer[];
}

const answers: readonly LinkAnswer[] = ['extend', 'end'];

export const needAnswerForm: DeclaredForm<AskedNeed> = fieldForm({
  load: async (visit: Visit): Promise<AskedNeed> => ({
    contactId: (await loadLink(visit)).contactId,
    kind: await hiddenField(visit, 'need'),
    answers,
  }),
  fields: { answer: ask.hidden().parse((text) => answers.find((one) => one === text), 'NOT_OFFERED') },
  form: ({ lang, path }, asked) => ({
    path,
    hidden: { need: asked.kind },
    button: asked.answers.map((value) => ({
      label: needLinkWords[value][lang],
      kind: value === 'end' ? ('secondary' as const) : undefined,
      name: 'answer',
      value,
    })),
  }),
  act: ({ ctx, params }, { contactId, kind }, { values }) =>
    answerByLink(ctx, { token: params['token'] ?? '', contactId }, kind, values.answer),
  refusals: {},
  back: ({ path }) => path,
});

/** /territoire/besoins/:token */
export async function showNeedLink(visit: Visit): Promise<Response> {
  const { ctx, lang } = visit;
  const w = inLang(needLinkWords, lang);
  const { actorName, contactId, needs } = await loadLink(visit);
  const day = civilDay(ctx.now());
  return page(visit, {
    title: w.title,
    heading: { kicker: actorName },
    headers: { 'cache-control': 'private, no-store', 'x-robots-tag': 'noindex' },
    body:
      needs.length === 0 ? (
        <Notice kind="info" text={w.none} />
      ) : (
        <ul class="need-cards">
          {needs.map((need) => (
            <li key={need.kind} class="stack" data-gap="small">
              <NeedSummary need={need} lang={lang} day={day} />
              <needAnswerForm.Form
                visit={visit}
                thing={{ contactId, kind: need.kind, answers: possibleAnswers(need, day) }}
                about={needNames[need.kind][lang]}
              />
            </li>
          ))}
        </ul>
      ),
  });
}
