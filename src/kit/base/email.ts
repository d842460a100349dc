import { z } from 'zod';

const address = z.email().max(254);

export function isEmail(text: string): boolean {
  return address.safeParse(text).success;
}

/** The first e-mail address in a free text, such as « Service des aides, aides@exemple.fr ». */
export function firstEmailIn(text: string): string | undefined {
  return text
    .split(/[\s,;:<>()[\]«»"]+/)
    .map((word) => word.replace(/\.$/, ''))
    .find(isEmail);
}

/** Anybody can type any name, so a decision about somebody also shows their address. */
export function nameWithAddress({
  name,
  email,
}: {
  readonly name: string | null;
  readonly email: string;
}): string {
  return name && name !== email ? `${name} (${email})` : email;
}
