import { parse } from 'node-html-parser';
import { versionField } from '#kit/forms/form-version.ts';
import { formWords } from '#kit/forms/messages.ts';

type Body = URLSearchParams | FormData;

/** The same post with the version that its refusal's page holds. Null if it was refused for something else. */
export function withVersion(body: Body, html: string): Body | null {
  const page = parse(html);
  const plain = (text: string): string => text.replace(/\s/g, ' ');
  if (!Object.values(formWords.versionMissing).some((one) => plain(page.text).includes(plain(one))))
    return null;
  // A version is a set of hashes, so those of the page's forms can be joined.
  const versions = page
    .querySelectorAll(`input[name=${versionField}]`)
    .map((one) => one.getAttribute('value'));
  const again = body instanceof FormData ? new FormData() : new URLSearchParams();
  again.set(versionField, versions.join('.'));
  for (const [name, value] of body) if (name !== versionField) again.append(name, value as string);
  return again;
}
