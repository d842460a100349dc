import { inLang } from '#kit/base/i18n.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { actScreens } from '#kit/forms/act-screens.tsx';
import type { ActScreens } from '#kit/http/route-line.ts';
import { MailNotice } from '#people/parts.tsx';
import { draftCrumbs, draftOf } from '../agenda/request.page.ts';
import { acceptRepeat } from '../core/form.rules.ts';
import { titleSaid } from '../core/wording.rules.ts';
import { addressOf } from '../sittings/request.page.ts';
import { cancelSitting } from './cancel.actions.ts';
import { cancellationFaults, longestReason } from './checks.rules.ts';
import { refusalSentence, withSentences } from './convocation.component.tsx';
import { cancellationWords } from './messages.ts';
import { findConvocation } from './queries.ts';

/** /conseil/seances/:slug/annulation: cancels the sitting and tells the members, or says why it cannot be cancelled. */
export const cancelForm: ActScreens = actScreens({
  load: async (visit) => {
    const draft = await draftOf(visit);
    return { draft, members: (await findConvocation(visit.ctx, draft.id))?.members ?? 0 };
  },
  page: (visit, { draft, members }) => {
    const { lang } = visit;
    const w = inLang(cancellationWords, lang);
    // What stands whatever is typed: asked with a reason that would do.
    const closed = cancellationFaults(draft.state, '-')
      .map((one) => refusalSentence(lang, one, draft.assembly.profile))
      .join(' ');
    const title = titleSaid(draft.titleFr, draft.titleEn)[lang];
    return {
      kicker: title,
      title: w.title,
      lead: closed ? undefined : w.lead,
      crumbs:
        draft.state === 'drafted'
          ? draftCrumbs(visit, draft)
          : [
              { path: '/conseil/seances', label: w.sittings },
              { path: addressOf(draft), label: title },
            ],
      closed,
      before: <MailNotice visit={visit} />,
      intro: !closed && `${w.told(members, formatInstant(draft.plannedAt, lang))} ${w.noUndo}`,
      questions: [
        { kind: 'long', name: 'reason', label: w.reasonField, hint: w.reasonHint, maxlength: longestReason },
      ],
      button: { label: w.submit, kind: 'danger' },
      beside: <a href={visit.href(addressOf(draft, '/convocation'))}>{w.keep}</a>,
      after: !closed && (
        <p class="muted">
          {w.law} <span class="badge">{w.inferred}</span>
        </p>
      ),
    };
  },
  mails: (_, { members }) => ({ to: members, atMost: true }),
  act: async ({ ctx, viewer, lang, site }, { draft }, { form, once }) => {
    const done = await cancelSitting(ctx, viewer, {
      slug: draft.slug,
      reason: form.text('reason'),
      once,
      // The message is written in French: its link leads to the French page.
      pageOf: (slug) => site.publicUrl + addressOf({ slug }),
    });
    return withSentences(lang, acceptRepeat(done), draft.assembly.profile);
  },
  refusals: {},
  next: (_done, _visit, { draft }) => addressOf(draft, '/convocation'),
});
