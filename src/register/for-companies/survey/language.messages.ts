// A survey's title and mail, in the language of whoever answers it.

import { inLang, type Lang, readyOrTyped } from '#kit/base/i18n.ts';
import type { MailText } from '#kit/base/mail-text.ts';
import { formatOf, literalValue, type MailFormat, withFullLinks } from '#kit/formats/mail-markdown.ts';
import { withoutLiteralMarks } from '#kit/formats/plain-text.ts';
import { languageOf } from '#register/imports/proposals/summaries.rules.ts';
import { deadlineText } from './deadline.rules.ts';
import { campaignWords, mailWords } from './messages.ts';
import type { Campaign } from './questions.rules.ts';

export function titleIn({ title, titleEn, year }: Campaign, lang: Lang): string {
  const { fr, en } = campaignWords.usualName;
  return (lang === 'en' && titleEn) || readyOrTyped(title, [{ fr: fr(year), en: en(year) }])[lang];
}

interface SurveyMail {
  readonly lang: Lang;
  readonly authorLang: Lang;
  readonly company: string;
  readonly url: string;
  readonly signature: string;
  readonly isReminder: boolean;
}

/** Where the team's text has no version in the reader's language, the usual one comes first and the team's follows the link. */
export function surveyMail(campaign: Campaign, mail: SurveyMail): MailText & { readonly format: MailFormat } {
  const { lang, authorLang, company, url, signature, isReminder } = mail;
  const w = inLang(mailWords, lang);
  const { usualMessage, usualName } = campaignWords;
  const isForeign = (text: string): boolean => lang !== authorLang && languageOf(text) !== lang;
  const typed = campaign.message.replaceAll('\r\n', '\n');
  const message = (lang === 'en' && campaign.messageEn) || readyOrTyped(typed, [usualMessage])[lang];
  const format = formatOf(message);
  const link = `${w.link(literalValue(company), deadlineText(campaign.closesOn, lang))}\n${url}`;
  const paragraphs =
    message === typed && isForeign(typed)
      ? [usualMessage[lang], link, w.personal, '---', typed]
      : [message, link, w.personal];
  const ownTitle = titleIn(campaign, lang);
  const title =
    ownTitle === campaign.title && isForeign(ownTitle) ? usualName[lang](campaign.year) : ownTitle;
  const text = paragraphs.join('\n\n');
  const body = format === 'markdown' ? withFullLinks(text, new URL(url).origin) : withoutLiteralMarks(text);
  return {
    subject: isReminder ? w.reminder(title) : title,
    body: `${body}\n\n-- \n${signature}`,
    format,
  };
}
