// The repayment terms in the forms that set them, and on an application's page.

import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Question } from '#kit/forms/questions.tsx';
import { worded } from '#kit/http/objection.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { Card } from '#kit/ui/record/card.tsx';
import { Pieces, type Reading } from '../applications/list.component.tsx';
import { PastedText } from '../core/pasted-text.component.tsx';
import { repaymentFacts, repaymentNames, repaymentWords } from '../core/repayment.messages.ts';
import type { Instrument } from '../model/call.rules.ts';
import { type Contract, contractSlot, isRepayable, type Repayment } from '../model/repayment.rules.ts';

function textQuestions(instrument: Exclude<Instrument, 'grant'>, lang: Lang): Question[] {
  const [w, names] = [inLang(repaymentWords, lang), inLang(repaymentNames[instrument], lang)];
  const ofCredit: Question[] = [
    { kind: 'text', name: 'interestRate', label: w.rate, hint: w.rateHint, optional: true },
    { kind: 'day', name: 'repaidBy', label: w.lastDay, optional: true },
  ];
  return [
    ...(isRepayable(instrument) ? ofCredit : []),
    { kind: 'long', name: 'repayment', label: names.conditions, hint: names.hint, optional: true },
  ];
}

function contractQuestions(held: Contract | null, lang: Lang): Question[] {
  const w = inLang(repaymentWords, lang);
  const file = { kind: 'files', name: 'files', label: w.contract, accept: '.pdf', optional: true } as const;
  if (!held) return [{ ...file, hint: w.contractHint }];
  const named = { text: held.name };
  return [
    { ...file, hint: worded(repaymentWords.keptContract, named, lang) },
    {
      kind: 'tick',
      name: 'dropsContract',
      label: worded(repaymentWords.dropsContract, named, lang),
      optional: true,
    },
  ];
}

/** The fields that `readRepayment` reads. */
export function repaymentQuestions(instrument: Instrument, held: Repayment | null, lang: Lang): Question[] {
  if (instrument === 'grant') return [];
  const w = inLang(repaymentWords, lang);
  return [
    {
      kind: 'group',
      name: 'repaymentTerms',
      label: repaymentNames[instrument].title[lang],
      hint: isRepayable(instrument) ? `${w.requiredHint} ${w.hint}` : w.hint,
      questions: [...textQuestions(instrument, lang), ...contractQuestions(held?.contract ?? null, lang)],
    },
  ];
}

/** For a selection, whose loans and advances get the same terms. */
export function sharedRepaymentQuestions(instruments: readonly Instrument[], lang: Lang): Question[] {
  if (!instruments.some(isRepayable)) return [];
  const instrument = instruments.includes('loan') ? 'loan' : 'recoverable_advance';
  return [
    {
      kind: 'group',
      name: 'repaymentTerms',
      label: repaymentNames[instrument].title[lang],
      hint: repaymentWords.sharedHint[lang],
      questions: textQuestions(instrument, lang),
    },
  ];
}

export function repaymentValues(repayment: Repayment | null): Record<string, string> {
  return {
    interestRate: repayment?.rate ?? '',
    repaidBy: repayment?.lastDay ?? '',
    repayment: repayment?.conditions ?? '',
  };
}

export function ContractLink({ contract, ...reading }: Reading & { readonly contract: Contract }): VNode {
  const piece = reading.pieces.find((one) => one.slot === contractSlot && one.sha256 === contract.sha256);
  return piece ? <Pieces {...reading} pieces={[piece]} slot={contractSlot} /> : <p>{contract.name}</p>;
}

/** The free text takes the card's whole width, since it often holds the schedule. */
export function RepaymentCard(reading: Reading): VNode | null {
  const { visit, application, reader } = reading;
  const { lang } = visit;
  const { instrument, proposal } = application;
  const repayment = proposal?.repayment;
  if (!repayment || instrument === 'grant' || reader === 'public') return null;
  const names = inLang(repaymentNames[instrument], lang);
  const facts = repaymentFacts(instrument, repayment, lang).filter((one) => one.name !== 'conditions');
  return (
    <Card id="remboursement" title={names.title}>
      {facts.length > 0 && (
        <dl class="facts">
          {facts.map(({ name, label, value }) => (
            <Fact key={name} term={label}>
              {name === 'contract' && repayment.contract ? (
                <ContractLink {...reading} contract={repayment.contract} />
              ) : (
                value
              )}
            </Fact>
          ))}
        </dl>
      )}
      {repayment.conditions && (
        <>
          <h3>{names.conditions}</h3>
          <PastedText lang={lang} text={repayment.conditions} name={names.conditions} />
        </>
      )}
    </Card>
  );
}
