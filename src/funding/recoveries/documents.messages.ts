// The text of a recovery's notice and decision. Both are written again at each download, so what was issued must keep its wording.

import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatSiret } from '#kit/base/siren.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { worded } from '#kit/http/objection.ts';
import type { PdfBlock, PdfDocument } from '#kit/pdf/pdf-document.ts';
import { withAddresses } from '../agreements/parties.messages.ts';
import { fundingWords } from '../core/messages.ts';
import type { Award, Claim, Recovery } from '../model/application.rules.ts';
import { formatIdentity } from '../model/beneficiary.rules.ts';
import { formatIban } from '../model/identifiers.rules.ts';
import { representedBy } from '../model/parties.rules.ts';
import { recoveryWords } from './messages.ts';

export function noticeFileName({ number }: Recovery): string {
  return `courrier-${number}`;
}

export function claimFileName({ number }: Recovery, { version }: Claim): string {
  return `decision-${number}-${version}`;
}

function letterOf(
  award: Award,
  { at, parties }: Recovery | Claim,
  lang: Lang,
): Omit<PdfDocument, 'title' | 'blocks'> {
  const w = inLang(recoveryWords, lang);
  const { funder, standing } = award.call.envelope;
  const identities = {
    funder: { label: w.issuer, value: `${funder.name}, SIRET ${formatSiret(funder.siret)}` },
    beneficiary: {
      label: fundingWords.beneficiary[lang],
      value: `${award.beneficiary}, ${formatIdentity(award, lang)}`,
    },
  };
  return {
    standard: 'ua-1',
    lang,
    subtitle: award.title,
    meta: [
      ...withAddresses(identities, parties, lang),
      { label: w.award, value: `${award.decision.act}, ${formatPartialDate(award.decision.day, lang)}` },
    ],
    footer: standing === 'rehearsal' ? fundingWords.rehearsal[lang] : '',
    at: new Date(at),
  };
}

function part(heading: string, text: string): PdfBlock[] {
  return [
    { kind: 'heading', level: 1, text: heading },
    { kind: 'paragraph', text },
  ];
}

function signature(capacity: string, name: string | null, day: string, lang: Lang): PdfBlock {
  return {
    kind: 'signatures',
    text: worded(recoveryWords.madeOn, { day }, lang),
    signers: [{ capacity, name: name ?? '' }],
  };
}

export function noticeDocument(award: Award, recovery: Recovery, lang: Lang): PdfDocument {
  const w = inLang(recoveryWords, lang);
  const { parties } = recovery;
  const address = parties?.funder.address;
  const byPost = address ? worded(recoveryWords.replyAddress, { text: address }, lang) : w.askAddress;
  return {
    ...letterOf(award, recovery, lang),
    title: w.noticeTitle,
    blocks: [
      { kind: 'paragraph', text: worded(recoveryWords.noticeText, { amount: recovery.cents }, lang) },
      ...part(w.grounds, recovery.grounds),
      ...(recovery.calculation ? part(w.calculation, recovery.calculation) : []),
      ...part(w.said, worded(recoveryWords.noticeRights, { day: recovery.replyUntil }, lang)),
      ...(parties ? [{ kind: 'paragraph', text: byPost } as const] : []),
      signature(
        worded(recoveryWords.forFunder, { text: award.call.envelope.funder.name }, lang),
        parties && representedBy(parties.funder, parties.signatory),
        recovery.day,
        lang,
      ),
    ],
  };
}

export function claimDocument(award: Award, recovery: Recovery, claim: Claim, lang: Lang): PdfDocument {
  const w = inLang(recoveryWords, lang);
  const letter = letterOf(award, claim, lang);
  const replaced = recovery.claims[claim.version - 2];
  const { paymentMethod, funder } = award.call.envelope;
  const opening = [
    worded(recoveryWords[recovery.replies.length > 0 ? 'heard' : 'unheard'], { day: recovery.day }, lang),
    worded(recoveryWords.claimText, { amount: claim.cents, day: claim.dueOn, text: claim.reference }, lang),
    paymentMethod === 'transfer' && funder.iban
      ? worded(recoveryWords.payByTransfer, { text: formatIban(funder.iban) }, lang)
      : w.payAccountant,
    ...(replaced ? [worded(recoveryWords.replaces, { day: replaced.day }, lang)] : []),
  ];
  return {
    ...letter,
    title: w.claimTitle,
    meta: [
      ...letter.meta,
      { label: w.reference, value: claim.reference },
      { label: fundingWords.amount[lang], value: formatAmount(claim.cents, lang) },
    ],
    blocks: [
      { kind: 'paragraph', text: opening.join('\n\n') },
      ...part(w.grounds, claim.grounds),
      ...part(w.calculation, claim.calculation),
      ...part(w.appeal, claim.appeal),
      signature(claim.capacity, claim.signatory, claim.day, lang),
    ],
  };
}
