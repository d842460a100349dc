// The package has types for its index only, which would load every icon.
declare module '@lucide/icons/icons/*' {
  const icon: { readonly node: readonly (readonly [tag: string, attributes: Record<string, string>])[] };
  // biome-ignore lint/style/noDefaultExport: the package's own export
  export default icon;
}
