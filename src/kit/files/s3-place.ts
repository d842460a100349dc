export interface S3Place {
  /** `https://s3.example.org`, without the bucket: it goes into the path, which every compatible store understands. */
  readonly endpoint: string;
  readonly bucket: string;
  readonly region: string;
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
}

export function bucketAddress({ endpoint, bucket }: Pick<S3Place, 'endpoint' | 'bucket'>): string {
  return `${endpoint.replace(/\/+$/, '').toLowerCase()}/${bucket}`;
}
