// The label that a dossier asks for, and the result of each rule. Nothing here names a member of the steering body.
import type { ComponentChildren, VNode } from 'preact';
import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import type { PdfBlock } from '#kit/pdf/pdf-document.ts';
import { DataTable } from '#kit/ui/data-table.tsx';
import { Card } from '#kit/ui/record/card.tsx';
import { callWords } from '../../../call/calls/messages.ts';
import { measureSaid, needSaid } from '../../../call/calls/terms.component.tsx';
import { labelRequestWords } from '../../../core/label-request.messages.ts';
import {
  activeValue,
  type CallContent,
  type RuleAnswer,
  type Verdict,
} from '../../../model/call-content.rules.ts';
import type { Frozen } from '../../../model/deposit-content.rules.ts';
import { type LabelRequest, labelRequestOf, worstVerdict } from '../../../model/label-request.rules.ts';

const tones = { kept: 'success', broken: 'error', unknown: 'blank' } as const;

const verdictNames: Readonly<Record<Verdict, Said>> = {
  kept: callWords.kept,
  broken: callWords.broken,
  unknown: callWords.cannotTell,
};

export function VerdictBadge({ lang, verdict }: { lang: Lang; verdict: Verdict }): VNode {
  return (
    <span class="badge" data-tone={tones[verdict]}>
      {verdictNames[verdict][lang]}
    </span>
  );
}

export function rulesSummary(rules: readonly RuleAnswer[], lang: Lang): string {
  const count = (verdict: Verdict): number => rules.filter((one) => one.verdict === verdict).length;
  return callWords.summary[lang](count('kept'), count('broken'), count('unknown'));
}

function declaredText({ rule, declared }: RuleAnswer, lang: Lang): string {
  return declared === null ? callWords.unknown[lang] : measureSaid(rule.measure, declared, lang);
}

function requiredText({ rule }: RuleAnswer, lang: Lang): string {
  return needSaid(rule, activeValue(rule), lang);
}

/** For a cell or a card: the counts, which open on each rule. */
export function FoldedRules({ lang, rules }: { lang: Lang; rules: readonly RuleAnswer[] }): VNode | null {
  if (rules.length === 0) return null;
  return (
    <details>
      <summary>
        {rules.some((one) => one.verdict === 'broken') && (
          <span class="badge" data-tone={tones.broken}>
            {labelRequestWords.broken[lang]}
          </span>
        )}{' '}
        {rulesSummary(rules, lang)}
      </summary>
      <ul>
        {rules.map((one) => (
          <li key={one.rule.key}>
            <VerdictBadge lang={lang} verdict={one.verdict} /> {one.rule.says[lang]} (
            {declaredText(one, lang)})
          </li>
        ))}
      </ul>
    </details>
  );
}

interface Props {
  readonly lang: Lang;
  readonly request: LabelRequest;
}

export function RulesTable({ lang, request: { chosen, rules } }: Props): VNode | null {
  if (rules.length === 0) return null;
  const w = inLang(labelRequestWords, lang);
  return (
    <DataTable
      caption={chosen ? w.rulesFor(chosen.name[lang]) : w.rules}
      rows={rules}
      columns={[
        { head: w.rule, text: true, cell: (one) => one.rule.says[lang] },
        { head: w.result, cell: (one) => <VerdictBadge lang={lang} verdict={one.verdict} /> },
        { head: callWords.declared[lang], cell: (one) => declaredText(one, lang) },
        { head: w.required, cell: (one) => requiredText(one, lang) },
      ]}
    />
  );
}

/** The same table in a document. */
export function ruleBlocks(rules: readonly RuleAnswer[], lang: Lang): PdfBlock[] {
  if (rules.length === 0) return [];
  const w = inLang(labelRequestWords, lang);
  const head = [w.rule, w.result, callWords.declared[lang], w.required];
  const rows = rules.map((one) => [
    one.rule.says[lang],
    verdictNames[one.verdict][lang],
    declaredText(one, lang),
    requiredText(one, lang),
  ]);
  return [{ kind: 'table', caption: rulesSummary(rules, lang), head, rows }];
}

export function AskedLabel({ lang, request: { chosen } }: Props): VNode | null {
  return (
    chosen && (
      <p>
        <strong>{labelRequestWords.askedIs[lang](chosen.name[lang])}</strong>
      </p>
    )
  );
}

export function LabelAndRules(props: Props): VNode {
  return (
    <>
      <AskedLabel {...props} />
      <RulesTable {...props} />
    </>
  );
}

export function RulesCard({
  children,
  ...props
}: Props & { readonly children?: ComponentChildren }): VNode | null {
  if (props.request.rules.length === 0 && !props.request.chosen && !children) return null;
  return (
    <Card id="rules" title={labelRequestWords.rules[props.lang]}>
      <LabelAndRules {...props} />
      {children}
    </Card>
  );
}

/** How many rules have the worst result. It leads to `RulesCard`. */
export function RulesBadge({ lang, request: { rules } }: Props): VNode | null {
  const verdict = worstVerdict(rules);
  const count = rules.filter((one) => one.verdict === verdict).length;
  return (
    verdict && (
      <a class="badge" data-tone={tones[verdict]} href="#rules">
        {labelRequestWords.share[lang][verdict](count, rules.length)}
      </a>
    )
  );
}

interface VersionProps {
  readonly lang: Lang;
  readonly call: CallContent;
  readonly content: Pick<Frozen, 'label' | 'governance'>;
  /** The candidature's label, for a version that was filed before release 0.9. */
  readonly variant?: string | null;
}

/** The same for one version of a dossier, filed or not. */
export function VersionLabelAndRules({ lang, call, content, variant }: VersionProps): VNode {
  return (
    <LabelAndRules
      lang={lang}
      request={labelRequestOf(call, content.label?.key ?? variant, content.governance)}
    />
  );
}
