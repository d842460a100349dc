// A JSON document signed with the instance's key, for another instance that has pinned one of its keys.
import { z } from 'zod';
import { firstIssueOnly } from '#kit/formats/bounded-json.ts';
import { canonicalJson, type Json } from '#kit/formats/canonical-json.ts';
import { isSignedBy, type PublicKey, publicKeySchema, type Signer } from './keys.rules.ts';

const signatureText = z.string().regex(/^[\w-]{86}$/);

export const rotationShape = z.object({
  from: publicKeySchema.shape.publicKey,
  to: publicKeySchema.shape.publicKey,
  signature: signatureText.describe('By `from`, of the text `totem-rotation-1 <from> <to>`'),
});

/** A retired key's statement of which key follows it. */
export type Rotation = z.output<typeof rotationShape>;

/** The members that a signature adds to a document. */
export const signedShape = z.object({
  keys: z.array(publicKeySchema).max(500),
  rotations: z.array(rotationShape).max(500),
  signature: signatureText
    .nullable()
    .describe(
      'Ed25519 in base64url, by the active key, of `totem-document-1 ` followed by the document without this member, with sorted keys and no spaces. Null while the key is missing',
    ),
});

export type Signed = z.output<typeof signedShape>;

function rotationText(from: string, to: string): Buffer {
  return Buffer.from(`totem-rotation-1 ${from} ${to}`);
}

function documentText({ signature: _, ...document }: Readonly<Record<string, Json>>): Buffer {
  return Buffer.from(`totem-document-1 ${canonicalJson(document)}`);
}

function signatureOf(signer: Signer, text: Buffer): string {
  return Buffer.from(signer.sign(text)).toString('base64url');
}

function holds(key: PublicKey, text: Buffer, signature: string): boolean {
  return isSignedBy(key, text, Buffer.from(signature, 'base64url'));
}

export function signRotation(signer: Signer, next: PublicKey): Rotation {
  const [from, to] = [signer.key.publicKey, next.publicKey];
  return { from, to, signature: signatureOf(signer, rotationText(from, to)) };
}

export function signDocument<Content extends object>(
  content: Content,
  { keys, signer }: { readonly keys: readonly PublicKey[]; readonly signer: Signer | null },
  rotations: readonly Rotation[],
): Content & Signed {
  const document = { ...content, keys: [...keys], rotations: [...rotations] };
  const signature = signer && signatureOf(signer, documentText(JSON.parse(JSON.stringify(document))));
  return { ...document, signature };
}

export interface SignatureCheck {
  /** The key that signed. */
  readonly key: PublicKey;
  readonly keys: readonly PublicKey[];
  /** It is the pinned key, or rotations lead to it from that one, or none was pinned. */
  readonly isTrusted: boolean;
}

/** Null unless the document, as it was received, is signed by the key that it gives as active. */
export function checkDocument(document: unknown, pinned: string | null): SignatureCheck | null {
  const { keys = [], rotations = [], signature } = signedShape.safeParse(document, firstIssueOnly).data ?? {};
  const key = keys.findLast((one) => one.state === 'active');
  if (!key || !signature) return null;
  try {
    if (!holds(key, documentText(document as Record<string, Json>), signature)) return null;
    return {
      key,
      keys,
      isTrusted: pinned === null || successors(pinned, keys, rotations).has(key.publicKey),
    };
  } catch {
    // Not a point of the curve, or nested deeper than the stack allows.
    return null;
  }
}

/** This key and those that follow it. Whoever stole a key could have signed a rotation, so a compromised one has no successor. */
function successors(first: string, keys: readonly PublicKey[], rotations: readonly Rotation[]): Set<string> {
  const found = new Set([first]);
  for (const publicKey of found) {
    const key = keys.find((one) => one.publicKey === publicKey && one.state === 'retired');
    for (const { from, to, signature } of rotations)
      if (key && from === publicKey && holds(key, rotationText(from, to), signature)) found.add(to);
  }
  return found;
}
