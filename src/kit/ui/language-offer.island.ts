// Offers English to a browser that prefers it. This is done here so that public pages are cached once for all readers.

function prefersEnglish(): boolean {
  return navigator.languages.find((tag) => /^(fr|en)\b/.test(tag))?.startsWith('en') ?? false;
}

/** A waiting page that loads itself again is its own referrer. */
function comesFromAnotherPage(): boolean {
  const { referrer } = document;
  return referrer.startsWith(`${location.origin}/`) && referrer !== location.href.split('#')[0];
}

/** Only on the page by which the reader arrives: whoever goes on in French has chosen it. */
export function offerEnglish(): void {
  const english = document.querySelector<HTMLAnchorElement>(
    '.site-header .lang-switch a[hreflang=en]:not([aria-current])',
  );
  if (!english || !prefersEnglish() || comesFromAnotherPage()) return;
  const link = document.createElement('a');
  link.href = english.href + location.hash;
  link.textContent = 'Read this page in English';
  const offer = document.createElement('p');
  offer.className = 'language-offer no-print';
  offer.lang = 'en';
  offer.append(link);
  english.closest('.site-header')?.prepend(offer);
}
