// The text of a recovery's notice and decision.

import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { formatSiret } from '#kit/base/siren.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { worded } from '#kit/http/objection.ts';
import type { PdfBlock, PdfDocument } from '#kit/pdf/pdf-document.ts';
import { withAddresses } from '../agreements/parties.messages.ts';
import { fundingWords } from '../core/messages.ts';
import type { Award, Claim, Issuer, Recovery } from '../model/application.rules.ts';
import { formatIdentity } from '../model/beneficiary.rules.ts';
import { formatIban } from '../model/identifiers.rules.ts';
import { representedBy } from '../model/parties.rules.ts';
import { issuerOf, type LetterEnd } from '../model/recovery.rules.ts';
import { letterEndWords, recoveryWords } from './messages.ts';

export function noticeFileName({ number }: Recovery): string {
  return `courrier-${number}`;
}

export function claimFileName({ number }: Recovery, { version }: Claim): string {
  return `decision-${number}-${version}`;
}

function letterOf(
  award: Award,
  { at, parties }: Recovery | Claim,
  issuer: Issuer,
): Omit<PdfDocument, 'title' | 'blocks'> {
  const { lang } = issuer;
  const w = inLang(recoveryWords, lang);
  const { standing } = award.call.envelope;
  const identities = {
    funder: { label: w.issuer, value: `${issuer.name}, SIRET ${formatSiret(issuer.siret)}` },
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
    footer: standing === 'rehearsal' ? fundingWords.rehearsalInDocument[lang] : '',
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

/** `usualLang` is for a notice that was stored without its language. */
export function noticeDocument(award: Award, recovery: Recovery, usualLang: Lang): PdfDocument {
  const issuer = recovery.parties?.issuer ?? issuerOf(award, usualLang);
  const { lang } = issuer;
  const w = inLang(recoveryWords, lang);
  const { parties } = recovery;
  const address = parties?.funder.address;
  const byPost = address ? worded(recoveryWords.replyAddress, { text: address }, lang) : w.askAddress;
  return {
    ...letterOf(award, recovery, issuer),
    title: w.noticeTitle,
    blocks: [
      { kind: 'paragraph', text: worded(recoveryWords.noticeText, { amount: recovery.cents }, lang) },
      ...part(w.grounds, recovery.grounds),
      ...(recovery.calculation ? part(w.calculation, recovery.calculation) : []),
      ...part(w.said, worded(recoveryWords.noticeRights, { day: recovery.replyUntil }, lang)),
      ...(parties ? [{ kind: 'paragraph', text: byPost } as const] : []),
      signature(
        worded(recoveryWords.forFunder, { text: issuer.name }, lang),
        parties && representedBy(parties.funder, parties.signatory),
        recovery.day,
        lang,
      ),
    ],
  };
}

/** A decision that was stored without its issuer keeps the signature that it had. */
function claimSignature({ parties, capacity, signatory, day }: Claim, lang: Lang): PdfBlock {
  if (!parties?.issuer) return signature(capacity, signatory, day, lang);
  const forFunder = worded(recoveryWords.forFunder, { text: parties.issuer.name }, lang);
  return signature(forFunder, signatory ? `${signatory}, ${capacity}` : capacity, day, lang);
}

export function claimDocument(award: Award, recovery: Recovery, claim: Claim, usualLang: Lang): PdfDocument {
  const issuer = claim.parties?.issuer ?? issuerOf(award, usualLang);
  const { lang, iban } = issuer;
  const w = inLang(recoveryWords, lang);
  const letter = letterOf(award, claim, issuer);
  const replaced = recovery.claims[claim.version - 2];
  const opening = [
    worded(recoveryWords[recovery.replies.length > 0 ? 'heard' : 'unheard'], { day: recovery.day }, lang),
    worded(recoveryWords.claimText, { amount: claim.cents, day: claim.dueOn, text: claim.reference }, lang),
    iban ? worded(recoveryWords.payByTransfer, { text: formatIban(iban) }, lang) : w.payAccountant,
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
      claimSignature(claim, lang),
    ],
  };
}

/** Says in the title, and again above the text, that the document no longer applies. */
export function withEndMark(document: PdfDocument, end: LetterEnd | null): PdfDocument {
  if (!end) return document;
  const { lang, title, blocks } = document;
  const { name, warning } = letterEndWords[end.how];
  return {
    ...document,
    title: worded(name, { text: title, day: end.day }, lang),
    blocks: [{ kind: 'paragraph', text: worded(warning, { day: end.day }, lang) }, ...blocks],
  };
}
