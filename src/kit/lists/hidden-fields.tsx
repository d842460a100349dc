import type { VNode } from 'preact';

export function HiddenFields({ parameters }: { parameters: readonly (readonly [string, string])[] }): VNode {
  return (
    <>
      {parameters.map(([name, value]) => (
        <input key={`${name}=${value}`} type="hidden" name={name} value={value} />
      ))}
    </>
  );
}
