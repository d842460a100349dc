import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { declareForm } from '#kit/forms/declare-form.tsx';
import type { Button } from '#kit/forms/form-spec.ts';
import type { Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Notice } from '#kit/ui/notice.tsx';
import { recordRefusals } from '../minutes/messages.ts';
import { actesRefusals, actesWords } from './actes.messages.ts';
import {
  type ActesRefusal,
  actesArchivePath,
  actesId,
  actesRefusalWords,
  actesXml,
  actField,
  isUsualAnnex,
} from './actes.rules.ts';
import { deadlineWords } from './messages.ts';
import { actLabel, loadExtracts, type Outgoing, type SittingExtracts } from './sitting-acts.page.ts';
import { extractsPath } from './text.rules.ts';
import { recordTransmissions } from './transmission.actions.ts';

/** Records the sending and the receipt of the ticked deliberations. */
export const transmitAllForm = declareForm({
  load: loadExtracts,
  form: (visit, acts) => {
    const w = inLang(actesWords, visit.lang);
    const { sitting, outgoing } = acts;
    const unsent = outgoing.filter(({ publicity }) => publicity.sentOn === null);
    const next = unsent.length > 0 ? unsent : outgoing.filter(({ publicity }) => publicity.receipt === null);
    const cancel = (value: string, label: string): Button => ({
      label,
      kind: 'quiet',
      name: 'cancel',
      value,
    });
    return {
      path: extractsPath(sitting.slug),
      hidden: {
        act: 'transmit',
        version: outgoing.map(({ publicity }) => publicity.transmissions).join('.'),
      },
      intro: w.recordLead,
      values: {
        acts: next.map(({ act }) => act.slug),
        sentOn: unsent.length > 0 ? civilDay(visit.ctx.now()) : '',
        ...Object.fromEntries(outgoing.map((one) => [actField('receipt', one.act), receiptOf(one, acts)])),
      },
      questions: transmissionQuestions(visit, outgoing),
      button: [
        { label: w.record, kind: 'secondary' },
        ...(outgoing.some(({ publicity }) => publicity.receipt) ? [cancel('receipt', w.cancelReceipt)] : []),
        ...(unsent.length < outgoing.length ? [cancel('sending', w.cancelSending)] : []),
      ],
    };
  },
  act: ({ ctx, viewer }, acts, sent) =>
    recordTransmissions(
      ctx,
      viewer,
      acts.outgoing.map((one) => ({ ...one, receipt: receiptOf(one, acts) })),
      sent,
    ),
  refusals: { ...recordRefusals, ...actesRefusals },
  reloads: true,
  back: (_visit, { sitting }) => `${extractsPath(sitting.slug)}?transmission=notee#prefecture`,
});

/** Whether this page follows the form above. */
export function followsTransmission({ url }: Visit): boolean {
  return url.searchParams.get('transmission') === 'notee';
}

/** The recorded receipt, or else the identifier that @CTES gives the message. */
function receiptOf({ publicity, content }: Outgoing, { settings }: SittingExtracts): string {
  return publicity.receipt ?? actesId(content, settings.department) ?? '';
}

function transmissionQuestions(visit: Visit, outgoing: readonly Outgoing[]): Question[] {
  const w = inLang(actesWords, visit.lang);
  const d = inLang(deadlineWords, visit.lang);
  const choices = outgoing.map((one) => ({ value: one.act.slug, label: actLabel(one, visit) }));
  return [
    { kind: 'ticks', name: 'acts', label: d.deliberations, choices },
    { kind: 'day', name: 'sentOn', label: d.sentOn, hint: w.keepHint, optional: true },
    { kind: 'day', name: 'receivedOn', label: d.receivedOn, hint: w.keepHint, optional: true },
    {
      kind: 'group',
      name: 'receipts',
      label: w.receipts,
      hint: w.receiptsHint,
      folded: 'always',
      questions: outgoing.map((one) => ({
        kind: 'text',
        name: actField('receipt', one.act),
        label: actLabel(one, visit),
        optional: true,
      })),
    },
  ];
}

interface Props {
  readonly visit: Visit;
  readonly acts: SittingExtracts;
}

/** The files for the préfecture, what each deliberation still lacks, and the form that records their sending. */
export function SittingTransmission({ visit, acts }: Props): VNode {
  const w = inLang(actesWords, visit.lang);
  const d = inLang(deadlineWords, visit.lang);
  const { outgoing } = acts;
  const day = (date: string | null): string => (date ? formatPartialDate(date, visit.lang) : d.notYet);
  return (
    <section class="panel stack" aria-labelledby="prefecture">
      <h2 class="panel-title" id="prefecture">
        {d.transmitTitle}
      </h2>
      {followsTransmission(visit) && <Notice kind="success" role="status" text={w.recorded} />}
      <p>{w.filesLead}</p>
      {outgoing[0]?.act.standing === 'rehearsal' && <Notice kind="info" text={d.rehearsal} />}
      <Downloads visit={visit} acts={acts} />
      <DataTable
        caption={w.table}
        rows={outgoing}
        columns={[
          { head: w.deliberation, rowHeader: true, cell: (one) => actLabel(one, visit) },
          { head: w.matter, cell: ({ act }) => act.matter?.code ?? w.toChoose },
          { head: w.annexes, cell: (one) => <Annexes visit={visit} one={one} /> },
          { head: d.sentOn, cell: ({ publicity }) => day(publicity.sentOn) },
          { head: d.receivedOn, cell: ({ publicity }) => day(publicity.receivedOn) },
        ]}
      />
      <transmitAllForm.Form visit={visit} thing={acts} />
    </section>
  );
}

function Downloads({ visit, acts: { sitting, outgoing, settings } }: Props): VNode {
  const w = inLang(actesWords, visit.lang);
  const refused = outgoing.flatMap(({ act, content }) => {
    const message = actesXml(content, settings);
    return message.ok ? [] : message.refusals.map((code) => ({ code, act }));
  });
  const ready = outgoing.filter(({ act }) => !refused.some((one) => one.act === act));
  const unsent = ready.filter(({ publicity }) => publicity.sentOn === null).map(({ act }) => act.slug);
  return (
    <>
      {refused.length > 0 && (
        <div class="notice" data-kind="warning">
          <p>{w.leftOut(outgoing.length - ready.length)}</p>
          <ul>
            {[...Map.groupBy(refused, (one) => one.code)].map(([code, all]) => (
              <li key={code}>
                <a href={remedyAddress(visit, code, all[0]?.act.slug ?? '')}>
                  {actesRefusalWords[code][visit.lang]}
                </a>
                {all.length < outgoing.length && ` (${all.map(({ act }) => act.number?.text).join(', ')})`}
              </li>
            ))}
          </ul>
        </div>
      )}
      {ready.some((one) => !one.isPublished) && <Notice kind="info" text={w.unpublished} />}
      {ready.length > 0 && (
        <p class="row">
          <a
            class="button"
            data-kind="secondary"
            data-turbo="false"
            href={visit.href(actesArchivePath(sitting.slug))}
          >
            {w.download}
          </a>
          {unsent.length > 0 && unsent.length < ready.length && (
            <a data-turbo="false" href={visit.href(actesArchivePath(sitting.slug, unsent))}>
              {w.downloadUnsent}
            </a>
          )}
        </p>
      )}
    </>
  );
}

/** A number is changed on its deliberation's page, and the rest in this page's form. */
function remedyAddress(visit: Visit, code: ActesRefusal, slug: string): string {
  return code.startsWith('NUMBER_') ? visit.href(`/conseil/deliberations/${slug}`) : '#completer';
}

function Annexes({ visit, one }: { readonly visit: Visit; readonly one: Outgoing }): VNode {
  const w = inLang(actesWords, visit.lang);
  const { attachments, annexes } = one.content;
  if (attachments.length === 0) return <>{w.noAnnex}</>;
  return (
    <ul>
      {attachments.map((piece) => {
        const left = isUsualAnnex(piece) ? w.notSent : w.toConvert;
        return <li key={piece.id}>{annexes.includes(piece) ? piece.filename : left(piece.filename)}</li>;
      })}
      {one.details.item.closedSession && <li>{w.closedSession}</li>}
    </ul>
  );
}
