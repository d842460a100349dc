// What a decision rests on: the committee's opinion and the filed version.
import type { ComponentChildren, VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Fact, Unknown } from '#kit/ui/fact.tsx';
import { Card } from '#kit/ui/record/card.tsx';
import { PropertyList } from '#kit/ui/record/properties.tsx';
import { TypedText } from '#kit/ui/typed-text.tsx';
import type { Candidature } from '../../candidature/candidatures/queries.ts';
import { RulesBadge } from '../../candidature/dossier/governance/label-request.component.tsx';
import { labelRequestWords } from '../../core/label-request.messages.ts';
import type { AdviceContent } from '../../model/advice.rules.ts';
import { type LabelRequest, labelRequestOf } from '../../model/label-request.rules.ts';
import { OutsideAdviceText } from '../committee/advice.component.tsx';
import { adviceWords, outcomeNames } from '../committee/advice.messages.ts';
import { decisionWords } from './messages.ts';
import type { DecisionFile } from './queries.ts';
import type { DecisionRecord, OpenPoint } from './record.queries.ts';

/** The filed version against the rules of the label that it asks for, or of another. */
export function requestIn(
  { call, variant }: Candidature,
  { deposit }: DecisionRecord,
  other?: string,
): LabelRequest {
  const { label, governance } = deposit?.content ?? {};
  return labelRequestOf(call.content, other ?? label?.key ?? variant, governance);
}

interface AdviceProps {
  readonly visit: Visit;
  readonly record: DecisionRecord;
  /** The label was granted, so the opinion is not on what is decided now. */
  readonly isLabel: boolean;
}

export function AdviceCard({ visit, record: { advice, written, outside }, isLabel }: AdviceProps): VNode {
  const { lang } = visit;
  const w = inLang(decisionWords, lang);
  const link = written && {
    href: visit.href(`/jury/${written.session.slug}/avis/${written.candidature.slug}`),
    label: w.adviceWhole,
  };
  return (
    <Card id="advice" title={isLabel ? w.firstAdvice : w.advice} link={link}>
      {outside && <OutsideAdviceText lang={lang} advice={outside} />}
      {written && <WrittenAdvice lang={lang} advice={written} />}
      <p class="field-hint">
        {advice && !written && `${advice.basis[lang]} `}
        {advice ? (
          advice.at ? (
            formatDay(advice.at, lang)
          ) : (
            formatPartialDate(advice.knownDate, lang)
          )
        ) : (
          <Unknown text={w.adviceNone} />
        )}
      </p>
    </Card>
  );
}

function WrittenAdvice({ lang, advice }: { readonly lang: Lang; readonly advice: AdviceContent }): VNode {
  return (
    <>
      <p class="lead">
        <strong>{outcomeNames[advice.outcome][lang]}</strong>
      </p>
      <TypedText text={advice.synthesis} />
      <h3>{decisionWords.adviceReasons[lang]}</h3>
      <dl class="facts">
        {advice.points.map(({ criterion, name, reason, score }) => (
          <Fact key={criterion} term={`${criterion}, ${name[lang]}`}>
            <TypedText text={reason} />
            {score !== null && <p class="muted">{adviceWords.scoreOf[lang](score)}</p>}
          </Fact>
        ))}
      </dl>
    </>
  );
}

export function OpenPoints({ lang, points }: { lang: Lang; points: readonly OpenPoint[] }): VNode | null {
  if (points.length === 0) return null;
  const w = inLang(decisionWords, lang);
  return (
    <Card id="open-points" title={w.openPoints}>
      <ul>
        {points.map(({ key, name, blank }) => (
          <li key={key}>{blank === null ? w.waivedPoint(name[lang]) : w.blankPoint(name[lang], blank)}</li>
        ))}
      </ul>
    </Card>
  );
}

interface FactsProps {
  readonly visit: Visit;
  readonly file: DecisionFile;
  readonly record: DecisionRecord;
  readonly children: ComponentChildren;
}

export function DecisionFacts({
  visit,
  file: { candidature, reports },
  record,
  children,
}: FactsProps): VNode {
  const { lang } = visit;
  const w = inLang(decisionWords, lang);
  const { deposit, open } = record;
  const request = requestIn(candidature, record);
  const report = reports.at(-1);
  const audit = `${visit.href(`/instruction/${candidature.slug}/audit`)}#rapport`;
  const properties = [
    request.chosen && { term: labelRequestWords.asked[lang], value: <b>{request.chosen.name[lang]}</b> },
    request.rules.length > 0 && {
      term: labelRequestWords.rules[lang],
      value: <RulesBadge lang={lang} request={request} />,
    },
    {
      term: w.deposit,
      value: deposit ? (
        <a href={visit.href(`/candidatures/${candidature.slug}/depots/${deposit.number}`)}>
          {w.depositLink(deposit.number, formatDay(deposit.at, lang))}
        </a>
      ) : (
        <Unknown text={w.depositNone} />
      ),
    },
    report && {
      term: w.report,
      value: <a href={audit}>{w.reportLink(report.version, formatDay(report.at, lang))}</a>,
    },
    report && {
      term: w.reportReply,
      value: report.reply ? (
        <a href={audit}>{w.reportReplyLink(formatDay(report.reply.at, lang))}</a>
      ) : (
        w.reportReplyNone
      ),
    },
    deposit && {
      term: w.openPointsShort,
      value: open.length > 0 ? <a href="#open-points">{w.openPointsCount(open.length)}</a> : w.openPointsNone,
    },
  ];
  return (
    <Card id="file" title={w.file}>
      <PropertyList properties={properties} />
      {children}
    </Card>
  );
}
