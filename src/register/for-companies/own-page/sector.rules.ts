// A question tied to the sector holds a sector's name, since a questionnaire's choices have their own keys.
import { plainText } from '#kit/base/text.ts';
import type { CompanyTexts } from '#kit/questionnaire/company-fields.ts';
import { domains } from '#register/actors/core/vocabulary.rules.ts';

/** An unknown name stays, and the directory then refuses it. */
export function withSectorCode(texts: CompanyTexts): CompanyTexts {
  const typed = plainText(texts.domains ?? '');
  const sector = Object.entries(domains).find(([, { fr, en }]) =>
    [plainText(fr), plainText(en)].includes(typed),
  );
  return sector ? { ...texts, domains: sector[0] } : texts;
}

export function withSectorName(texts: CompanyTexts): CompanyTexts {
  const sector = Object.entries(domains).find(([code]) => code === texts.domains);
  return sector ? { ...texts, domains: sector[1].fr } : texts;
}
