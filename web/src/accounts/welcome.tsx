import { CategoryPicture } from '../catalog/category_picture';
import { mainCategories } from '../catalog/category';
import { useStorefront } from '../market/storefront';

/** The pictures of the first categories, above the forms for signing in and up. */
export function Welcome() {
  const categories = mainCategories(useStorefront().categories).slice(0, 4);
  return (
    <div className="welcome">
      {categories.map(({ id }) => (
        <CategoryPicture key={id} id={id} />
      ))}
    </div>
  );
}
