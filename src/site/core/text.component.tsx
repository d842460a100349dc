import type { ComponentChildren, VNode } from 'preact';
import type { Lang, Said, WrittenText } from '#kit/base/i18n.ts';
import { isOffered } from '#kit/context/areas.ts';
import { isLinkAddress, markdownHtml } from '#kit/formats/markdown.ts';
import type { Visit } from '#kit/http/visit.ts';
import { typedHref } from '#kit/ui/rich-text/typed-href.ts';
import { languageOf } from '#register/public.ts';

/** Marks a text that is shown on a page of the other language, for screen readers. */
export function langOf(said: WrittenText | undefined, { lang }: Visit): Lang | undefined {
  if (!said || said.en !== said.fr) return undefined;
  const written = said.lang ?? languageOf(said.fr) ?? 'fr';
  return written === lang ? undefined : written;
}

export const hrefOf: typeof typedHref = typedHref;

/** A link, or only its text when there is no address. */
export function TextLink({
  visit,
  address,
  children,
}: {
  visit: Visit;
  address: string | undefined;
  children: ComponentChildren;
}): VNode {
  return address && isLinkAddress(address) && isOffered(visit.ctx, { path: address }) ? (
    <a href={hrefOf(visit, address)}>{children}</a>
  ) : (
    <span>{children}</span>
  );
}

/** The Markdown text of a section or a post. */
export function PageText({
  visit,
  text,
  topHeading,
}: {
  visit: Visit;
  text: Said;
  topHeading: number;
}): VNode {
  const html = markdownHtml(text[visit.lang], { topHeading, href: (address) => hrefOf(visit, address) });
  return <div class="prose" lang={langOf(text, visit)} dangerouslySetInnerHTML={{ __html: html }} />;
}
