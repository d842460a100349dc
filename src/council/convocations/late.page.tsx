import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { daysBetween } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { type DeclaredForm, declareForm } from '#kit/forms/declare-form.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { citation } from '../core/wording.rules.ts';
import { addressOf } from '../sittings/request.page.ts';
import type { Unconvened } from '../sittings/unconvened.queries.ts';
import { sendLateConvocations } from './late.actions.ts';
import { lateRefusals, lateWords } from './late.messages.ts';
import { convocationWords } from './messages.ts';
import type { Convocation } from './queries.ts';

export const lateForm: DeclaredForm<{ readonly slug: string }> = declareForm({
  load: ({ params: { slug = '' } }) => ({ slug }),
  form: ({ lang }, sitting) => ({
    path: addressOf(sitting, '/convocation/complement'),
    questions: [],
    button: { label: lateWords.send[lang] },
  }),
  act: ({ ctx, viewer, site }, { slug }, { once }) =>
    sendLateConvocations(ctx, viewer, {
      slug,
      once,
      linkTo: (secret) => `${site.publicUrl}/convocations/${secret}`,
      pageOf: (sitting) => site.publicUrl + addressOf({ slug: sitting }),
    }),
  refusals: lateRefusals,
  back: (_visit, sitting) => addressOf(sitting, '/convocation'),
});

/** What to say of a sending at that moment; null when it respects the notice period. */
export function shortNotice(lang: Lang, convocation: Convocation, at: Date): string | null {
  const days = daysBetween(civilDay(at), civilDay(convocation.plannedAt)) - 1;
  if (days >= convocation.requiredDays) return null;
  const counted = convocationWords.daysOf[lang](Math.max(0, days), convocation.requiredDays);
  return `${lateWords.short[lang](counted)} (${citation(convocation.article, lang)}).`;
}

interface Props {
  readonly visit: Visit;
  readonly slug: string;
  readonly convocation: Convocation;
  readonly members: readonly Unconvened[];
  /** The secretariat reads the names and sends; the president reads the number. */
  readonly canSend: boolean;
}

export function UnconvenedNotice({ visit, slug, convocation, members, canSend }: Props): VNode | null {
  if (members.length === 0) return null;
  const w = inLang(lateWords, visit.lang);
  const { seat, erased } = inLang(convocationWords, visit.lang);
  const short = shortNotice(visit.lang, convocation, visit.ctx.now());
  return (
    <Notice kind="warning" title={w.title(members.length)} text={w.law}>
      {short && <p>{short}</p>}
      {canSend && (
        <>
          <ul>
            {members.map((member) => (
              <li key={member.seatId}>
                {seat} {member.number}, {member.name ?? erased} ({w[member.reason]})
              </li>
            ))}
          </ul>
          <lateForm.Form visit={visit} thing={{ slug }} mails={{ to: members.length, atMost: true }} />
        </>
      )}
    </Notice>
  );
}
