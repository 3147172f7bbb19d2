import { pathTo, pictureUrl, useStorefront } from '../market/storefront';
import { Picture } from '../ui/listing';

/** The owner's picture of a category, or else its drawing. */
export function CategoryPicture({ id }: { id: string }) {
  const picture = pathTo(id, useStorefront().categories).at(-1)?.picture;
  if (!picture) return <Picture category={id} id={id} />;
  return (
    <span className="picture">
      <img className="photo" src={pictureUrl(picture)} alt="" loading="lazy" />
    </span>
  );
}
