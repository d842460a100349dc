import { type CallContent, type CallVariant, judgeDeclared, type RuleAnswer } from './call-content.rules.ts';
import { declaredBy, type GovernanceContent, noGovernance } from './governance.rules.ts';

/** What a dossier asks for, and how it stands against the call's rules for that label. It names nobody. */
export interface LabelRequest {
  /** Null where the call names no label, or has several and none was chosen. */
  readonly label: CallVariant | null;
  readonly rules: readonly RuleAnswer[];
}

/** The call's label with this key. Without a key, its only label. */
export function labelOf(
  { variants }: Pick<CallContent, 'variants'>,
  key: string | null | undefined,
): CallVariant | null {
  return variants.find((one) => (key ? one.key === key : variants.length === 1)) ?? null;
}

export function labelRequestOf(
  call: Pick<CallContent, 'variants' | 'rules'>,
  key: string | null | undefined,
  governance: GovernanceContent | null | undefined,
): LabelRequest {
  const label = labelOf(call, key);
  return {
    label,
    rules: judgeDeclared(call.rules, label?.key ?? '', declaredBy(governance ?? noGovernance)),
  };
}
