import type { VNode } from 'preact';
import { logoPath, monogramOf, type StoredLogo } from './rules.ts';

interface LogoProps {
  readonly name: string;
  /** From `actorLogos`. */
  readonly logo: Pick<StoredLogo, 'sha256'> | null | undefined;
  /** The address of an image that is not one of the directory's logos. */
  readonly src?: string | null;
  readonly size?: 'medium' | 'large';
}

/** An actor's logo, or its initials. Screen readers skip it: write the name beside it. */
export function Logo({ name, logo, src = logo ? logoPath(logo.sha256) : null, size }: LogoProps): VNode {
  if (src) return <img class="logo" data-size={size} src={src} alt="" loading="lazy" />;
  const { letters, tone } = monogramOf(name);
  // Drawn by the style sheet, so that the initials are not copied or searched as text.
  return <span class="logo" data-size={size} data-tone={tone} data-letters={letters} aria-hidden="true" />;
}
