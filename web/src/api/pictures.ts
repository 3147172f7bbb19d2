/** The addresses of the files of pictures. */
const widths = [160, 480, 960, 1600] as const;

export const pictureUrl = (id: string, width: (typeof widths)[number]) => `/v1/media/${id}?width=${width}`;
export const pictureSources = (id: string) => widths.map((width) => `${pictureUrl(id, width)} ${width}w`).join(', ');
