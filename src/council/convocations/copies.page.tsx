import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { type ActScreens, actScreens } from '#kit/forms/act-screens.tsx';
import { toEachAddress } from '#kit/forms/mailed.ts';
import { found } from '#kit/http/stop.ts';
import { MailNotice } from '#people/parts.tsx';
import { draftCrumbs, draftOf } from '../agenda/request.page.ts';
import { DatedRuleText } from '../law/dated-law.component.tsx';
import { copiesRule } from '../law/dated-law.rules.ts';
import { addressOf } from '../sittings/request.page.ts';
import { copyConvocation } from './copies.actions.ts';
import { copyRefusals, copyWords } from './copies.messages.ts';
import { convocationWords } from './messages.ts';
import { findConvocation, owesCopy } from './queries.ts';

/** /conseil/seances/:slug/convocation/copie: the copy for the municipal councillors of the member communes. */
export const copyForm: ActScreens = actScreens({
  refusals: copyRefusals,
  load: async (visit) => {
    const draft = await draftOf(visit);
    const convocation = found(await findConvocation(visit.ctx, draft.id));
    const rule = owesCopy(convocation)
      ? copiesRule(convocation.profile, civilDay(convocation.plannedAt))
      : null;
    return { draft, rule: found(rule) };
  },
  page: (visit, { draft, rule }) => {
    const w = inLang(copyWords, visit.lang);
    return {
      kicker: draft.assembly.name,
      title: w.title,
      lead: w.lead,
      crumbs: [
        ...draftCrumbs(visit, draft),
        { path: addressOf(draft, '/convocation'), label: convocationWords.convenedTitle[visit.lang] },
      ],
      before: (
        <>
          <MailNotice visit={visit} />
          <DatedRuleText visit={visit} rule={rule} />
        </>
      ),
      questions: [
        {
          kind: 'long',
          name: 'recipients',
          lengthMax: 500_000,
          label: w.recipients,
          hint: w.recipientsHint,
          lines: 8,
          optional: true,
        },
        { kind: 'day', name: 'sentOn', label: w.sentOn, optional: true },
      ],
      button: w.button,
    };
  },
  mails: toEachAddress,
  act: (visit, { draft }, sent) =>
    copyConvocation(visit.ctx, visit.viewer, {
      slug: draft.slug,
      page: visit.site.publicUrl + addressOf(draft),
      sent,
    }),
});
